// Preloaded into the Node processes of the tests and of the quick build. Such a process ends long before validating and
// optimising the whole module pays off.
require("node:v8").setFlagsFromString("--wasm-lazy-validation --wasm-tiering-budget=50000000");
