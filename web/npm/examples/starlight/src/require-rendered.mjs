// Astro only logs an error in a Markdown page, and then publishes the page without its content.
export function onRequest({ locals }) {
  const { body, rendered, deferredRender, filePath } = locals.starlightRoute.entry;
  if (body && !rendered && !deferredRender) {
    throw new Error(`${filePath} has an error. If it is not shown above, run \`astro build --force\`.`);
  }
}
