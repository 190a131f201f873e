/** A WebAssembly module: its URL, a response, its bytes, or the compiled module. */
export type ModuleSource = string | URL | Response | Promise<Response> | BufferSource | WebAssembly.Module;
/** Fetches or reads a module. Throws a `ModuleError` for a policy that blocks it, a failed request or a wrong content type. */
export declare function readable(source: ModuleSource): Promise<Response | BufferSource | WebAssembly.Module>;
