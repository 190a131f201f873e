/** Drags a finger quickly. The timestamps make its speed the same on every machine. */
export async function flick(page, from, to) {
  const session = await page.context().newCDPSession(page);
  const start = Date.now();
  const touch = (type, ms, ...touchPoints) =>
    session.send("Input.dispatchTouchEvent", { type, touchPoints, timestamp: (start + ms) / 1000 });
  await touch("touchStart", 0, from);
  await touch("touchMove", 8, to);
  await touch("touchEnd", 16);
}
