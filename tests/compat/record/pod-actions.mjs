// The cases in which an action names a generated Pod.
import { chooseSource, click, press, stableState } from "./controls.mjs";
import { job, NODES, paste, service, workload } from "./manifests.mjs";
import { output, shownPods } from "./pods.mjs";
import { act, addObject } from "./stage.mjs";

/** Runs a command, and goes to the end of the run. */
async function play(page, command) {
  await output(page, `kubectl ${command}`);
  await press(page, "End");
}

async function deleteByMenu(page, pod) {
  await act(page, `Pod default/${pod}`, "Background");
  await press(page, "End");
}

async function newDrawing(page, ...kinds) {
  await chooseSource(page, "New drawing");
  await stableState(page);
  for (const kind of kinds) {
    await addObject(page, kind);
    await page.keyboard.press("Escape");
  }
}

const HOLD = `--type merge -p '{"metadata":{"finalizers":["example.com/hold"]}}'`;

/**
 * `prepare` operates the app, starting at `route`. `pod(prefix, index)` returns the name of a generated Pod that exists
 * at the shown step. The oldest has the index 0, and the newest -1. Releases before `first` generate no Pods in that
 * case.
 */
export const POD_CASES = {
  "manifests: the menu deletes the second Pod of a Deployment": {
    async prepare(page, pod) {
      await paste(page, workload("Deployment", "web", 3));
      await deleteByMenu(page, await pod("web", 1));
    },
  },
  "manifests with a Service and Nodes: kubectl deletes the third Pod and its replacement": {
    async prepare(page, pod) {
      await paste(page, ...NODES, service("web"), workload("Deployment", "web", 3), workload("Deployment", "api", 2));
      await play(page, `delete pod ${await pod("web", 2)}`);
      await play(page, `delete pod ${await pod("web", -1)}`);
      await output(page, `kubectl delete pod ${await pod("api", 1)}`);
    },
  },
  "manifests with a Service: kubectl labels and patches the Pods of a ReplicaSet": {
    async prepare(page, pod) {
      await paste(page, workload("ReplicaSet", "web", 3), service("web"));
      await play(page, `label pod ${await pod("web", 1)} app=debug --overwrite`);
      await play(page, `patch pod ${await pod("web", -1)} ${HOLD}`);
    },
  },
  "manifests with Nodes: the second Pod of a DaemonSet and its replacement are deleted": {
    async prepare(page, pod) {
      await paste(page, ...NODES, workload("DaemonSet", "agent"));
      await play(page, `delete pod ${await pod("agent", 1)}`);
      await deleteByMenu(page, await pod("agent", -1));
    },
  },
  "manifests: kubectl deletes the second Pod of a Job": {
    async prepare(page, pod) {
      await paste(page, job("report", 3));
      await play(page, `delete pod ${await pod("report", 1)}`);
      await press(page, "ArrowLeft");
    },
  },
  "drawing: Pods of kubectl create deployment are deleted before and after a rollout": {
    async prepare(page, pod) {
      await newDrawing(page, "ConfigMap");
      await play(page, "create deployment web --image=nginx --replicas=3");
      await play(page, `delete pod ${await pod("web", 1)}`);
      await play(page, "set image deployment/web nginx=nginx:2");
      await play(page, `delete pod ${await pod("web", 1)}`);
    },
  },
  "drawing with a Node: kubectl deletes the second Pod of a scaled ReplicaSet": {
    async prepare(page, pod) {
      await newDrawing(page, "Node", "ReplicaSet");
      await play(page, "scale rs replicaset-1 --replicas=3");
      await output(page, `kubectl delete pod ${await pod("replicaset-1", 1)}`);
    },
  },
  "default sample: kubectl deletes a Pod of a scaled Deployment": {
    first: "83ed94b2",
    async prepare(page, pod) {
      await play(page, "scale deployment api --replicas=4 -n shop");
      await play(page, `delete pod ${await pod("api", 1)} -n shop`);
    },
  },
  "shop-cluster sample: kubectl deletes a Pod of a scaled Deployment": {
    async prepare(page, pod) {
      await chooseSource(page, "shop-cluster");
      await stableState(page);
      await play(page, "scale deployment web --replicas=6 -n shop");
      await play(page, `delete pod ${await pod("web", 1)} -n shop`);
    },
  },
  "built cluster: kubectl deletes the second replacement after a drain": {
    route: "#/nodes",
    async prepare(page, pod) {
      await click(page, "New cluster");
      await stableState(page);
      await output(page, "kubectl drain zone-a-01 --ignore-daemonsets");
      await play(page, "delete pod zone-b-01-pod-1");
      await play(page, `delete pod ${await pod("app-1", 1)}`);
    },
  },
  "nodes example: kubectl deletes the third replacement after an outage": {
    route: "#/nodes",
    async prepare(page, pod) {
      await press(page, "End");
      await output(page, `kubectl delete pod ${await pod("", 2)}`);
    },
  },
  "expectations example: the menu deletes the second Pod, and kubectl labels its replacement": {
    route: "#/expectations",
    async prepare(page, pod) {
      await press(page, "End");
      const second = await pod("web", 1);
      // The picture sorts Pods of the same age by name.
      await act(page, `0:pod:${(await shownPods(page)).indexOf(second)}`);
      await page
        .getByRole("menuitem", { name: `delete pod ${second}` })
        .first()
        .click();
      await press(page, "End");
      await play(page, `label pod ${await pod("web", -1)} app=debug --overwrite`);
    },
  },
  "manifests with a Service in Expectations: kubectl deletes the third Pod": {
    route: "#/expectations",
    async prepare(page, pod) {
      await paste(page, service("web"), workload("Deployment", "web", 3));
      await press(page, "End");
      await output(page, `kubectl delete pod ${await pod("web", 2)}`);
    },
  },
};
