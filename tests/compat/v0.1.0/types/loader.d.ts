/** Where the engine's module comes from: an address, a response, its bytes, or the compiled module. */
export type ModuleSource = string | URL | Response | Promise<Response> | BufferSource | WebAssembly.Module;
/** Turns a source into something that can be compiled, with a clear message when a server answers with something else. */
export declare function readable(source: ModuleSource): Promise<Response | BufferSource | WebAssembly.Module>;
