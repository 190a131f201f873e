//! Blocks that are pasted at the workbench's prompt.

mod clock;

use super::*;

struct Sitting(View, DocumentStore);

impl Sitting {
    fn new(lens: Lens) -> Self {
        Sitting(View::new(lens, cluster()), DocumentStore::default())
    }

    fn enter(&mut self, input: &str) -> Reply {
        self.0.enter(&self.1, input)
    }

    fn paste(&mut self, block: &str) -> Reply {
        self.enter(&format!("\0pasted:{block}"))
    }

    /// The output of the last line.
    fn output(&mut self, block: &str) -> String {
        let mut reply = self.paste(block);
        assert!(!reply.outcome.failed, "{reply:?}");
        reply.entries.pop().unwrap().text
    }
}

#[test]
fn a_block_prints_what_the_run_then_shows_and_is_undone_at_once() {
    let list = "kubectl get pods,rs,cm -o json";
    for lens in LENSES {
        let mut sitting = Sitting::new(lens);
        let printed = sitting.output(&format!(
            "kubectl create deployment web --image=web --replicas=3
            kubectl delete $(kubectl get pods -l app=web -o name | head -1)
            kubectl drain node-1 && kubectl rollout restart deploy/first
            sleep 70
            {list}"
        ));
        assert_eq!(sitting.enter(list).outcome.output, printed, "{lens:?}");
        let mut editor = sitting.0.editor();
        assert!(editor.undo() && editor.document().actions.is_empty());
    }
}

#[test]
fn controllers_get_time_after_a_pasted_command_but_not_after_a_typed_one() {
    for lens in LENSES {
        let (mut sitting, count) = (Sitting::new(lens), "kubectl get pods -o name | wc -l");
        sitting.paste("kubectl scale deploy first --replicas=1");
        assert_eq!(sitting.output(count), "1");
        assert_eq!(sitting.enter(count).outcome.output, "1", "{lens:?}");
        sitting.enter("kubectl scale deploy first --replicas=0");
        assert_eq!(sitting.output(count), "1");
        sitting.enter("sleep 40");
        assert_eq!(sitting.output(count), "0", "{lens:?}");
    }
}

#[test]
fn one_click_makes_a_changed_image_fail_without_changing_its_hash() {
    for lens in LENSES {
        let mut sitting = Sitting::new(lens);
        let notes = ["first:2", "first:typo"].map(|image| {
            sitting
                .paste(&format!("set image deploy/first first={image}"))
                .outcome
                .notes
                .concat()
        });
        assert_eq!(notes.map(|note| note.contains("assumes")), [true, false]);
        let sets = sitting.output("get rs -o name");
        assert!(!sitting.output("get pods").contains("ImagePullBackOff"));
        sitting.enter("\0offer:1");
        assert_eq!(
            sitting.output("get pods | grep -c ImagePullBackOff"),
            "1",
            "{lens:?}"
        );
        assert_eq!(sitting.output("get rs -o name"), sets);
        assert!(
            sitting
                .output("rollout undo deploy/first\nrollout status deploy/first")
                .ends_with("rolled out")
        );
    }
}

#[test]
fn an_unknown_file_is_asked_for_once_and_follows_the_privacy_rule() {
    let mut sitting = Sitting::new(Lens::Deletion);
    let asked = sitting.paste("create cm before\napply -f https://example.com/a.yaml\nget secret -o name");
    assert_eq!((asked.requests.len(), asked.editor.is_some()), (1, true));
    assert_eq!(
        sitting.enter("\0saved:a: b\nc: d: e").editor.unwrap().line,
        Some(2)
    );
    let saved = sitting.enter(
        "\0saved:# comment\n{apiVersion: v1, kind: Secret, metadata: {name: key}, stringData: {a: hunter2}}",
    );
    assert_eq!(saved.outcome.output, "secret/key created\nsecret/key");
    assert!(sitting.paste("echo hunter2 > a").outcome.notes[0].contains("until you reload"));
    sitting.paste("echo '{apiVersion: v1, kind: Secret, metadata: {name: a}, password: hunter2}' > a");
    let stored = json!(sitting.1.get().scenario.settings).to_string();
    assert!(
        !stored.contains("hunter2") && !stored.contains("comment") && !is_private(&sitting.1.get()),
        "{stored}"
    );

    sitting
        .1
        .add_opened_files(&[("app/first.yaml".into(), DEPLOYMENT.into())]);
    sitting.1.replace(sitting.1.editor());
    assert_eq!(
        sitting.output("get -f https://example.com/a.yaml -f app/ -o name"),
        "secret/key\ndeployment.apps/first"
    );
    sitting.paste("create cm a --from-literal=a=b --dry-run=client -o yaml > b.yaml");
    assert!(is_private(&sitting.1.get()));

    sitting.paste("apply -f c.yaml\ndelete cm before");
    let cancelled = sitting.enter("\0cancelled:");
    assert!(!cancelled.has_effect() && cancelled.outcome.notes.concat().contains("from line 2"));
}

#[test]
fn what_tutorials_look_at_is_equal_or_noted() {
    let mut sitting = Sitting::new(Lens::Deletion);
    let apply = |kind: &str, spec: &str| {
        format!(
            "echo '{{apiVersion: v1, kind: {kind}, metadata: {{name: a}}, spec: {{{spec}}}}}' | kubectl apply -f -"
        )
    };
    let class = "storageClassName: manual, accessModes: [ReadWriteOnce]";
    let claim = apply(
        "PersistentVolumeClaim",
        &format!("{class}, resources: {{requests: {{storage: 1Gi}}}}"),
    );
    let volume = apply(
        "PersistentVolume",
        &format!("{class}, capacity: {{storage: 1Gi}}, hostPath: {{path: /a}}"),
    );
    for (block, expected) in [
        (&*format!("{claim}; {volume}\nget pvc"), "Bound"),
        ("get pods -o yaml", "further fields"),
        ("get pv -o yaml", "storage: 1Gi"),
        ("describe pvc | grep -c last-applied", "0"),
        ("get pods -o wide", "NOMINATED NODE   READINESS GATES"),
        (
            "create job a --image=python -- python3 a.py",
            "assumes that this one succeeds",
        ),
        (
            "delete job a --cascade=orphan; sleep 30\nget pods -l job-name=a",
            "Completed",
        ),
        (
            "create deploy a --image=a\nget deploy a -o jsonpath={.metadata.generation}",
            "higher generation",
        ),
        (
            "get deploy -o jsonpath='{range .items[*]}{.status.other}{end}'",
            "further fields",
        ),
        (
            "wait deploy/a --for=jsonpath={.status.other}=1 --timeout=1s",
            "further fields",
        ),
        (
            &(apply("Pod", "nodeName: none, containers: [{name: a, image: a}]") + "; sleep 5; get pod a"),
            "Pending",
        ),
        (
            "config set-context --current --namespace=kube-public\nget pods",
            "in kube-public namespace",
        ),
    ] {
        let outcome = sitting.paste(block).outcome;
        let text = outcome.output + &outcome.notes.concat();
        assert!(text.contains(expected), "{block}: {text}");
    }
    let exact = sitting
        .paste("get deploy a -n default -o jsonpath={.spec.replicas}")
        .outcome;
    assert_eq!((exact.output.trim(), exact.notes.len()), ("1", 0));
}
#[test]
fn the_habits_of_older_tutorials_work() {
    let mut sitting = Sitting::new(Lens::Deletion);
    sitting.paste(
        "kubectl create deployment web --image=web:1 --dry-run=client -o yaml > web.yaml
        echo --- >> web.yaml
        kubectl create service clusterip web --tcp=80 --dry-run=client -o yaml >> web.yaml
        kubectl create -f web.yaml --save-config --record",
    );
    assert_eq!(sitting.output("describe -f web.yaml | grep -c ^Name:"), "2");
    let updated = sitting.output("kubectl set image deploy web web=web:2 --record");
    assert!(
        updated.starts_with("Flag --record has been deprecated"),
        "{updated}"
    );
    let history = sitting.output("rollout history deploy/web");
    for row in [
        "1         kubectl create --filename=web.yaml --save-config=true --record=true",
        "2         kubectl set image deploy web web=web:2 --record=true",
    ] {
        assert!(history.contains(row), "{history}");
    }
    sitting.paste("scale deploy web --replicas=2 --record");
    assert!(
        sitting
            .output("rollout history deploy/web")
            .contains("kubectl scale")
    );
    assert!(!sitting.output("apply -f web.yaml").contains("Warning"));
    // The annotation would make these values public.
    for command in ["create secret generic a --from-literal=a=b", "patch cm a -p {}"] {
        let outcome = sitting.paste(&format!("{command} --record")).outcome;
        assert!(outcome.failed && outcome.actions.is_empty(), "{command}");
    }
    let blank = Editor::new(Document::new(Setup::new(Start::blank(String::new(), 34))));
    let nodes =
        Sitting(View::new(Lens::Deletion, blank), DocumentStore::default()).output("get nodes -o wide");
    assert!(
        nodes.contains("VERSION   INTERNAL-IP") && nodes.contains("v1.34.0   <none>"),
        "{nodes}"
    );
}

#[test]
fn a_waiting_drain_cordons_its_nodes_only_at_the_start() {
    let mut sitting = Sitting::new(Lens::Deletion);
    sitting.paste(
        "create deploy web --image=web --replicas=6\ncreate pdb web --selector=app=web --min-available=6",
    );
    let notes = sitting.paste("drain node-1 node-2 node-3").outcome.notes.concat();
    assert!(notes.contains("keeps waiting"), "{notes}");
    let cordoned = sitting.output(
        "uncordon node-2 node-3\ndelete pdb web\nsleep 200\nget nodes --field-selector spec.unschedulable=true -o name",
    );
    assert_eq!(cordoned, "node/node-1");
}

#[test]
fn a_command_runs_no_earlier_than_the_time_that_another_lens_has_shown() {
    for lens in LENSES {
        let mut sitting = Sitting::new(lens);
        sitting.enter("kubectl create configmap settings");
        let later = sitting.0.world().now() + kubeloupe_core::object::Duration::from_secs(600);
        sitting
            .1
            .set_moment(kubeloupe_engine::document::RunMoment::after(later));
        let output = sitting.enter("kubectl get configmap settings").outcome.output;
        assert!(output.ends_with("10m"), "{lens:?}: {output}");
    }
}
