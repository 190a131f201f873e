// Inputs that are read in chunks, in the API, the worker and the CLI.
import assert from "node:assert/strict";
import { createReadStream, openAsBlob, readFileSync } from "node:fs";
import { after, test } from "node:test";
import { gzipSync } from "node:zlib";
import * as local from "kubeloupe";
import * as remote from "kubeloupe/worker";
import { fixture, kubeloupe } from "./helpers/cli.mjs";

after(() => remote.terminate());

const path = fixture("dumps/shop-cluster/everything.json");
const yaml = fixture("dumps/shop-cluster/shop.yaml");
const bytes = readFileSync(path);
const question = { delete: "deploy/web", cascade: "foreground" };
const MIB = 2 ** 20;

/** Yields `data` through one reused buffer, with empty chunks in between. */
async function* pieces(data, size) {
  const buffer = Buffer.alloc(size);
  for (let start = 0; start < data.length; start += size) {
    yield buffer.subarray(0, data.copy(buffer, 0, start, start + size));
    yield new Uint8Array();
  }
}

const FORMS = {
  Blob: () => new Blob([bytes]),
  "Blob of a file": () => openAsBlob(path),
  ReadableStream: () => new Blob([gzipSync(bytes)]).stream(),
  "Node stream": () => createReadStream(path),
  "Node stream of text": () => createReadStream(path, "utf8"),
  "async iterable": () => pieces(bytes, 9973),
  "named streams": () => [{ name: "shop.json", data: createReadStream(path) }],
};

for (const [host, api] of Object.entries({ API: local, worker: remote })) {
  test(`${host}: a YAML stream is read once, although the parser loads late`, async () => {
    const expected = JSON.parse((await kubeloupe(["hash", yaml, "--json"])).stdout);
    const { templates } = await api.podTemplateHash({ name: yaml, data: pieces(readFileSync(yaml), 9973) });
    assert.deepEqual(templates, expected.templates);
  });

  test(`${host}: every streamed form gives the forecast of the bytes`, async () => {
    const expected = await local.forecast(bytes, question);
    for (const [form, create] of Object.entries(FORMS)) {
      assert.deepEqual(await api.forecast(await create(), question), expected, form);
    }
  });

  test(`${host}: manifests can be streamed`, async () => {
    const manifests = new Blob(['{"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": "web"}}']);
    const report = await api.forecast(bytes, { manifests: manifests.stream(), cascade: "foreground" });
    assert.deepEqual(report, await local.forecast(bytes, question));
  });

  test(`${host}: a dump from a stream can be simulated`, async () => {
    const digest = async (input) => (await (await api.load(input)).simulate()).digest();
    assert.equal(await digest(pieces(bytes, 9973)), await digest(bytes));
  });

  test(`${host}: a stream that fails is an input error with its name`, async () => {
    await assert.rejects(api.load(createReadStream("missing.json")), {
      code: "input",
      message: /cannot read missing\.json: ENOENT/,
      place: { source: "missing.json" },
    });
    await assert.rejects(api.load(ReadableStream.from([1])), { code: "input", message: /must yield bytes or text/ });
  });

  test(`${host}: an abort ends the wait for a stalled stream, and closes it`, async () => {
    const controller = new AbortController();
    let isCancelled = false;
    const source = {
      pull: () => void setTimeout(() => controller.abort()),
      cancel() {
        isCancelled = true;
      },
    };
    const stream = new ReadableStream(source, { highWaterMark: 0 });
    await assert.rejects(api.load(stream, { signal: controller.signal }), { name: "AbortError" });
    assert.ok(isCancelled);
  });
}

test("a character on the border of two chunks of text stays whole", async () => {
  const head = '{"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "a", "uid": "a", "labels": {"a": "';
  const dump = await local.load(`${head.padStart(MIB - 1)}😀"}}}`);
  assert.equal((await dump.simulate()).objects().find(({ kind }) => kind === "ConfigMap").metadata.labels.a, "😀");
});

test("a large stream is not kept, and progress counts its bytes", async () => {
  async function* padded() {
    yield bytes;
    const line = Buffer.alloc(MIB, " ").fill("\n", MIB - 1);
    for (let count = 0; count < 64; count++) yield line;
  }
  const seen = [];
  const dump = await local.load(padded(), { onProgress: (progress) => seen.push(progress) });
  assert.equal(dump.objects, 139);
  const reading = seen.filter(({ phase }) => phase === "reading");
  assert.ok(reading.at(-1).bytes > 0 && reading.every(({ fraction }) => fraction === undefined));
  await assert.rejects(dump.simulate(), { code: "input", message: /stream of more than 64 MiB/ });
});

test("the CLI reads a pipe of several chunks as it reads the file", async () => {
  const input = `${bytes}`.replace('"items": [', `$&${" ".repeat(2 * MIB)}`);
  for (const command of ["diagnose", "graph", "hash"]) {
    const [piped, file] = await Promise.all([kubeloupe([command, "-"], { input }), kubeloupe([command, path])]);
    assert.deepEqual([piped.code, piped.stdout], [file.code, file.stdout], command);
  }
});
