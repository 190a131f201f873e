// Builds the package when npm installs this repository from git. It runs before any compiler is available.
import { spawnSync } from "node:child_process";
import { cpSync } from "node:fs";

const MISSING_RUST = `kubeloupe: installing from git compiles WebAssembly and needs Rust, but cargo was not found on the PATH.
Install Rust with rustup (https://rustup.rs) and try again.
Alternatively, install the tarball that \`cargo xtask dist\` creates on another machine. It does not need Rust.`;

// npm passes its options on as variables. These must not apply to the installation of the build tools.
const INHERITED = /^npm_config_(global|location|omit|package_lock|prefix)$/i;
const env = Object.fromEntries(Object.entries(process.env).filter(([name]) => !INHERITED.test(name)));

// Standard output belongs to npm, which may print JSON.
const { error, status } = spawnSync("cargo", ["xtask", "package"], { env, stdio: ["ignore", 2, 2] });
if (error !== undefined) {
  console.error(error.code === "ENOENT" ? MISSING_RUST : `kubeloupe: cannot start cargo: ${error.message}`);
}
if (status !== 0) {
  process.exit(1);
}
// The installed package has the same layout as the tarball.
cpSync("web/npm/dist", "dist", { recursive: true });
cpSync("web/npm/THIRD-PARTY-NOTICES.txt", "THIRD-PARTY-NOTICES.txt");
