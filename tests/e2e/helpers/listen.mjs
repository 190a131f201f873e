/**
 * Listens on a free local port until the process ends. A test closes its pages in later hooks, so closing the server
 * with the test would fail their last downloads.
 */
export async function listen(t, server) {
  server.on("connection", (socket) => socket.unref());
  await new Promise((listening) => server.listen(0, "127.0.0.1", listening));
  t.after(() => server.unref());
}
