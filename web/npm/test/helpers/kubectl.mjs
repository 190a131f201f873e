// A stand-in for `kubectl config view` and `kubectl proxy --unix-socket`. It logs its calls to KUBECTL_LOG.
import { appendFileSync } from "node:fs";
import { connect, createServer } from "node:net";

const args = process.argv.slice(2);
const flag = (name) => args.find((arg) => arg.startsWith(`--${name}=`))?.slice(name.length + 3);
appendFileSync(process.env.KUBECTL_LOG, `${JSON.stringify({ args, socket: flag("unix-socket") })}\n`);

if (flag("context") === "missing") {
  console.error("error: cannot locate context missing");
  process.exitCode = 1;
} else if (args.includes("--output=jsonpath={.current-context}")) {
  process.stdout.write(flag("server") ? "" : "main");
} else if (args.includes("--minify") && flag("server")) {
  console.error("error: current-context must exist in order to minify");
  process.exitCode = 1;
} else if (args[0] === "config") {
  process.stdout.write(flag("context") === "shop" ? "shop" : "");
} else {
  createServer((client) => {
    const server = connect(Number(process.env.KUBECTL_API_PORT), "127.0.0.1");
    client.on("error", () => server.destroy());
    client.pipe(server).pipe(client);
  }).listen(flag("unix-socket"), () => console.log(`Starting to serve on ${flag("unix-socket")}`));
}
