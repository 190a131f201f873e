// Records the names and types of fields from the API server's OpenAPI documents. `formats/src/manifest/schema.rs`
// describes the format.
import { writeFileSync } from "node:fs";
import type { ApiClient } from "./api-client.ts";

const KINDS = {
  v1: "ConfigMap Namespace PersistentVolume PersistentVolumeClaim Pod ReplicationController ResourceQuota Secret Service ServiceAccount",
  "apps/v1": "DaemonSet Deployment ReplicaSet StatefulSet",
  "batch/v1": "CronJob Job",
  "policy/v1": "PodDisruptionBudget",
  "storage.k8s.io/v1": "StorageClass",
};

interface Schema {
  $ref?: string;
  allOf?: Schema[];
  type?: string;
  format?: string;
  enum?: string[];
  items?: Schema;
  additionalProperties?: Schema;
  properties?: Record<string, Schema>;
  required?: string[];
}

export async function recordSchema(api: ApiClient, version: string, path: string): Promise<void> {
  const types = new Map<string, Record<string, string>>();
  const kinds: Record<string, string> = {};
  for (const [apiVersion, names] of Object.entries(KINDS)) {
    const { body } = await api.request("GET", `/openapi/v3/${apiVersion === "v1" ? "api" : "apis"}/${apiVersion}`);
    const { schemas } = (body as { components: { schemas: Record<string, Schema> } }).components;
    const typeOf = (schema: Schema): string => {
      const reference = (schema.allOf?.[0] ?? schema).$ref?.split("/").at(-1);
      if (reference) return addType(reference);
      if (schema.items) return `[]${typeOf(schema.items)}`;
      if (schema.additionalProperties) return `map[string]${typeOf(schema.additionalProperties)}`;
      if (schema.enum) return `=${schema.enum.join("|")}`;
      return { integer: schema.format, boolean: "bool", string: "string" }[schema.type ?? ""] ?? "any";
    };
    const addType = (id: string): string => {
      const [name = "", { properties, required = [] } = {}] = [id.split(".").at(-1), schemas[id]];
      if (!properties || name.endsWith("Status")) return name === "Quantity" ? name : "any";
      const fields = Object.entries(properties).map(([key, one]) => [
        key,
        (required.includes(key) ? "!" : "") + typeOf(one),
      ]);
      types.set(name, Object.fromEntries(fields));
      return name;
    };
    for (const kind of names.split(" ")) {
      kinds[addType(Object.keys(schemas).find((id) => id.endsWith(`.v1.${kind}`)) ?? "")] = apiVersion;
    }
  }
  const lines = [...types].map(([name, fields]) => `"${name}":${JSON.stringify(fields)}`).sort();
  const head = `"minor":${version.split(".")[1]},\n"kinds":${JSON.stringify(kinds)}`;
  writeFileSync(path, `{${head},\n"types":{\n${lines.join(",\n")}\n}}\n`);
}
