// The home page.

/** Moves the slider by one node, and waits for its picture. */
export async function failSixthNode(page) {
  await page.locator(".home-demo").getByRole("slider").first().press("ArrowRight");
  await page.locator(".home-demo").getByText("6 of 10 not ready").first().waitFor();
}
