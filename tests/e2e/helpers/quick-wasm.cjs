// Preloaded into each Node process that runs the unoptimised build. Such a process ends long before validating and
// optimising the whole module pays off.
require("node:v8").setFlagsFromString("--wasm-lazy-validation --wasm-tiering-budget=50000000");
