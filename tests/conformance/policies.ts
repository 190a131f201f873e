// ValidatingAdmissionPolicies, each with a binding for one namespace.
import { manifest } from "./manifests.ts";
import type { KubeObject } from "./objects.ts";
import type { Random } from "./random.ts";

const API_VERSION = "admissionregistration.k8s.io/v1";
/** The label of objects whose deletion violates a policy. */
export const PROTECTED = "example.com/protected";

function boundPolicy(name: string, policy: object, binding: object, match: object = {}): object[] {
  const matchResources = { namespaceSelector: { matchLabels: { "kubernetes.io/metadata.name": name } }, ...match };
  const spec = { policyName: name, matchResources, ...binding };
  return [
    manifest(API_VERSION, "ValidatingAdmissionPolicy", { name }, { spec: policy }),
    manifest(API_VERSION, "ValidatingAdmissionPolicyBinding", { name }, { spec }),
  ];
}

/** Whether the object is the binding for `namespace`, after which it is named. Without a namespace, any binding. */
export function isBinding({ kind, metadata }: KubeObject, namespace?: string): boolean {
  return kind === "ValidatingAdmissionPolicyBinding" && (!namespace || metadata.name === namespace);
}

function constraints(operation: string, resources: string[]): object {
  return { resourceRules: [{ operations: [operation], apiGroups: [""], apiVersions: ["v1"], resources }] };
}

/** Matches the deletion of protected objects, either by a selector or in the expression. */
export function deletionPolicy(random: Random, namespace: string, validationActions: string[]): object[] {
  const bySelector = random.percent(60);
  const unlabelled = `!has(oldObject.metadata.labels) || !('${PROTECTED}' in oldObject.metadata.labels)`;
  const policy = {
    matchConstraints: constraints("DELETE", ["configmaps", "persistentvolumeclaims"]),
    validations: [{ expression: bySelector ? "false" : unlabelled, message: "The object is protected." }],
  };
  const match = bySelector ? { objectSelector: { matchLabels: { [PROTECTED]: "true" } } } : {};
  return boundPolicy(namespace, policy, { validationActions }, match);
}

/** Allows only pods from the registry that the ConfigMap `rules` names. Includes that ConfigMap. */
export function registryPolicy(random: Random, namespace: string, parameterNotFoundAction: string): object[] {
  const labels = { rules: namespace };
  const policy = {
    paramKind: { apiVersion: "v1", kind: "ConfigMap" },
    matchConstraints: constraints("CREATE", ["pods"]),
    validations: [{ expression: "object.spec.containers.all(c, c.image.startsWith(params.data.registry))" }],
  };
  const paramRef = {
    ...(random.percent(70) ? { name: "rules" } : { selector: { matchLabels: labels } }),
    // The default is the namespace of the request.
    namespace: random.pick([namespace, undefined]),
    parameterNotFoundAction,
  };
  return [
    manifest("v1", "ConfigMap", { name: "rules", namespace, labels }, { data: { registry: "example/" } }),
    ...boundPolicy(namespace, policy, { paramRef, validationActions: random.pick([["Deny"], ["Deny"], ["Warn"]]) }),
  ];
}
