//! Declares the web app's messages, because the `link` fuzz target compiles modules of the web app.

#[path = "../locales/build.rs"]
mod messages;

fn main() {
    // SAFETY: a build script has one thread.
    unsafe { std::env::set_var("CARGO_PKG_NAME", "kubeloupe-www") };
    messages::main();
}
