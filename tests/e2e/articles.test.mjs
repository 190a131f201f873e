// What the articles say, and what the search finds in them. No test here needs a browser.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { kubeloupe } from "../../web/npm/test/helpers/cli.mjs";
import { importSources } from "../../web/npm/test/helpers/sources.mjs";
import { articleOf, commandsOf, LESSONS, LINK } from "./helpers/pages.mjs";
import { readSiteFile } from "./helpers/site-files.mjs";

const { SearchIndex } = await importSources("www/site/search-index.ts");
const QUERIES = JSON.parse(readFileSync(new URL("queries.json", import.meta.url), "utf8"));
const UNCOVERED = JSON.parse(readFileSync(new URL("uncovered-messages.json", import.meta.url), "utf8"));
const ARTICLES = LESSONS.map((lesson) => ({ ...articleOf(lesson), id: lesson.id }));
const FIXES = ARTICLES.flatMap(({ id, fixes }) => fixes.map((fix) => ({ ...fix, target: `${id}#fix-${fix.id}` })));

const fixesThatRun = (pattern) => FIXES.filter(({ commands = [] }) => commands.some((one) => pattern.test(one)));
const linksOf = ({ say, risk }, lang) => [...`${say[lang]} ${risk[lang]}`.matchAll(LINK)].map(([, , to]) => to);

const entriesIn = (lang) =>
  JSON.parse(readSiteFile(`pages/${new RegExp(`data-${lang}="([^"]+)"`).exec(readSiteFile("index.html"))[1]}`));
const INDEXES = { en: new SearchIndex(entriesIn("en")), zh: new SearchIndex(entriesIn("zh")) };

/** The results that the dialog shows at once. */
function find(query) {
  const { results, isMatch } = INDEXES[/\p{Script=Han}/u.test(query) ? "zh" : "en"].find(query);
  return isMatch ? results : [];
}

test("every command that an article recommends was run on a real control plane", () => {
  for (const article of ARTICLES) {
    const transcript = readFileSync(new URL(`../transcripts/${article.id}.txt`, import.meta.url), "utf8");
    for (const command of commandsOf(article)) {
      // A word in capitals stands for a name, unless it is the heading of a column.
      const pattern = command.replace(/[^\w\s]/g, "\\$&").replace(/\b[A-Z][A-Z_]+\b/g, "\\S+");
      assert.match(transcript, new RegExp(`^\\$ ${pattern}$`, "m"), `${article.id}: ${command}`);
    }
  }
});

test("a dangerous command is in only one fix", () => {
  const commands = {
    "claims#fix-delete-claim": /delete pvc/,
    "controller#fix-scale-down": /scale .*--replicas=0/,
    "dead-node#fix-delete-node": /delete node/,
    "dead-node#fix-out-of-service": /out-of-service\S*NoExecute$/,
    "drain#fix-accept-loss": /--delete-emptydir-data/,
    "drain#fix-evict-unmanaged": /drain .*--force/,
    "finalizers#fix-remove-finalizer": /patch .*finalizers/,
    "namespaces#fix-finalize-namespace": /\/finalize /,
    "pod-termination#fix-force": /delete .*--force/,
    "template-hash#fix-replace-selector": /delete deployment .*--cascade=orphan/,
    "template-hash#fix-restart": /rollout restart/,
  };
  for (const [expected, pattern] of Object.entries(commands)) {
    const targets = fixesThatRun(pattern).map(({ target }) => target);
    assert.deepEqual(targets, [expected]);
  }
});

test("a volume gets the policy Retain before it is saved, released or restored", () => {
  const { cases, fixes } = articleOf({ id: "claims" });
  assert.equal(fixes[0].id, "retain");
  for (const { id, question, fix } of cases) if (/Terminating/.test(question.en)) assert.equal(fix, "retain", id);
  for (const fix of fixesThatRun(/get (pv|KIND) .*-o yaml($| >)|delete pvc|patch .*finalizers/))
    assert.equal(linksOf(fix, "en")[0], "claims#fix-retain", fix.target);
  const [restore] = fixes.find(({ id }) => id === "restore-volume").commands;
  assert.match(restore, /"persistentVolumeReclaimPolicy":"Retain".*\| kubectl create -f -$/);
});

test("a fix's risk names the setting that makes its command harmful", () => {
  const settings = {
    Recreate: /rollout (restart|resume|undo)|set (image|resources)|patch deployment .*"template"/,
    "whenScaled: Delete": /scale (KIND|statefulset)/,
  };
  for (const [setting, pattern] of Object.entries(settings)) {
    for (const { target, risk } of fixesThatRun(pattern))
      assert.ok(risk.en.includes(setting) && risk.zh.includes(setting), `${target} lacks ${setting}`);
  }
});

const ZONE = "topology.kubernetes.io/zone";

/** A Deployment that has a strict spread constraint for each topology key. */
function spreadDeployment(replicas, keys) {
  const labels = { app: "api" };
  const selector = { matchLabels: labels };
  const strict = { maxSkew: 1, whenUnsatisfiable: "DoNotSchedule", labelSelector: selector };
  const spec = {
    containers: [{ name: "api", image: "api:1" }],
    topologySpreadConstraints: keys.map((topologyKey) => ({ topologyKey, ...strict })),
  };
  const template = { metadata: { labels }, spec };
  return {
    apiVersion: "apps/v1",
    kind: "Deployment",
    metadata: { name: "api" },
    spec: { replicas, selector, template },
  };
}

/** The steps that run a fix's commands on that Deployment. */
const stepsOf = (fix) =>
  FIXES.find(({ target }) => target === fix).commands.map((command) => ({
    kubectl: command.replace("NAMESPACE", "default").replace(/DEPLOYMENT|NAME/, "api"),
    say: "A caption.",
  }));

/** A step that lists the nodes of the running Pods in a ConfigMap's name, because a result has only metadata. */
const savePlacement = (moment) => ({
  kubectl: `NODES=$(kubectl get pods --field-selector status.phase=Running -o jsonpath='{range .items[*]}.{.spec.nodeName}{end}')
kubectl create configmap ${moment}$NODES`,
  say: "A caption.",
});

function podsPerZone({ final }, moment) {
  const nodes = final.find(({ metadata }) => metadata.name.startsWith(moment)).metadata.name.split(".");
  return ["zone-a", "zone-b", "zone-c"].map((zone) => nodes.filter((node) => node.startsWith(zone)).length);
}

for (const [replicas, keys] of [
  [3, [ZONE]],
  [12, [ZONE, "kubernetes.io/hostname"]],
]) {
  test(`the fixes for a zone failure restore all replicas, and then use all zones: ${keys.join(", ")}`, async () => {
    const steps = [
      { fail: "zone-a", say: "A caption." },
      ...stepsOf("zone-failure#fix-honor-taints").slice(0, keys.length),
      savePlacement("patched"),
      { recover: "zone-a", say: "A caption." },
      ...stepsOf("template-hash#fix-restart"),
      savePlacement("restarted"),
    ];
    const input = JSON.stringify({ zones: 3, objects: [spreadDeployment(replicas, keys)], steps });
    const { code, stdout, stderr } = await kubeloupe(["run", "-", "--json"], { input });
    assert.equal(code, 0, stderr);
    const result = JSON.parse(stdout);
    const [, inB, inC] = podsPerZone(result, "patched");
    assert.equal(inB + inC, replicas);
    assert.deepEqual(podsPerZone(result, "restarted"), Array(3).fill(replicas / 3));
  });
}

test("a fix has the same links in both languages", () => {
  for (const fix of FIXES) assert.deepEqual(linksOf(fix, "zh"), linksOf(fix, "en"), fix.target);
});

test("each case has one link, and each message belongs to one case", () => {
  const messages = [];
  for (const { id, cases } of ARTICLES) {
    for (const one of cases) {
      assert.equal(["fix", "section", "step", "page"].filter((field) => field in one).length, 1, `${id}: ${one.id}`);
      messages.push(...(one.messages ?? []));
    }
  }
  assert.deepEqual(
    messages.filter((message, index) => messages.indexOf(message) < index),
    [],
  );
});

test("the first result for an article's own message is its case", () => {
  const misses = ARTICLES.flatMap(({ id, cases }) =>
    cases.flatMap((one) =>
      (one.messages ?? []).flatMap((message) => {
        const [first] = find(message.replace(/[«»]/g, ""));
        return first.path === `learn/${id}/#case-${one.id}` && first.message ? [] : [[message, first.path]];
      }),
    ),
  );
  assert.deepEqual(misses, []);
});

test("one of the first three results states the answer, and no other cause has the pasted message", () => {
  const misses = Object.entries(QUERIES).filter(([query, answer]) => {
    const entries = find(query);
    const answers = ({ title, summary }) => new RegExp(answer, "i").test(`${title} ${summary}`);
    return !entries.slice(0, 3).some(answers) || !entries.filter(({ message }) => message).every(answers);
  });
  assert.deepEqual(misses, []);
});

test("a message that the site does not cover has no match", () => {
  assert.deepEqual(
    UNCOVERED.flatMap((message) =>
      find(message)
        .slice(0, 1)
        .map(({ path }) => [message, path]),
    ),
    [],
  );
});

test("an immutable field leads to the case of its own kind and field, however long the message is", () => {
  const recorded = (id) =>
    /^The .* field is immutable$/m.exec(readFileSync(new URL(`../transcripts/${id}.txt`, import.meta.url), "utf8"))[0];
  const inHelm = (kind, group, field) =>
    `Error: UPGRADE FAILED: cannot patch "a" with kind ${kind}: ${kind}.${group} "a" is invalid: ${field}: Invalid value: {}: field is immutable`;
  for (const [message, path] of [
    [recorded("jobs"), "learn/jobs/#case-run-again"],
    [recorded("jobs").replace("Containers", "Padding ".repeat(1000)), "learn/jobs/#case-run-again"],
    [inHelm("Job", "batch", "spec.template"), "learn/jobs/#case-run-again"],
    [recorded("template-hash"), "learn/template-hash/#case-immutable-selector"],
    [inHelm("Deployment", "apps", "spec.selector"), "learn/template-hash/#case-immutable-selector"],
  ]) {
    const results = find(message);
    const quoted = results.filter((result) => result.message);
    assert.deepEqual([results[0].path, quoted.length], [path, 1], message);
    assert.doesNotMatch(quoted[0].message, /[«»]/);
  }
});

test("quotation marks do not change the results", () => {
  const query = 'my billing-test namespace is stuck in "Terminating"';
  assert.deepEqual(find(query), find(query.replaceAll('"', "")));
});

test("the last word of a query may be unfinished", () => {
  assert.match(find("namespace stuck in termin")[0].path, /^learn\/namespaces\//);
});

test("the case that quotes a pasted message comes before one that only shares its other words", () => {
  const [first] = find('error killing pod: failed to "KillContainer" context deadline exceeded FailedKillPod');
  assert.equal(first.path, "learn/pod-termination/#case-cannot-stop");
});

test("the index has the puzzles, and no page for contributors", () => {
  const paths = entriesIn("en").map(({ path }) => path.split(/#(?!\/)/)[0]);
  assert.ok(paths.includes("#/learn/puzzles/duplicate-children") && paths.includes("manual/figures.html"));
  assert.ok(!paths.includes("manual/testing.html") && !paths.includes("manual/contributing.html"));
});
