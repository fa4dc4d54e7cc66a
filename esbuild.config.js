/**
 * Builds static/ into the folder that is given as the argument. `collectstatic`, the wheel and the image run
 * this through k8sarch/frontend.py. With K8SARCH_DEBUG=1 the site serves the sources, and nothing is built.
 */
import { globSync, readFileSync } from 'node:fs';
import { build } from 'esbuild';

const [outdir] = process.argv.slice(2);

// A script is an entry point if a template names it.
const scripts = globSync('templates/**/*.html')
  .flatMap((template) => [...readFileSync(template, 'utf8').matchAll(/{% static ['"](js\/[^'"]+)['"]/g)])
  .map((match) => `static/${match[1]}`);

await build({
  entryPoints: [...new Set(scripts.sort()), 'static/css/*.css', 'static/img/*'],
  outbase: 'static',
  outdir,
  bundle: true,
  minify: true,
  charset: 'utf8',
  format: 'esm',
  // Modules that several entry points import go into shared chunks, so each module runs once on a page.
  splitting: true,
  chunkNames: 'js/chunks/[name]-[hash]', // see WHITENOISE_IMMUTABLE_FILE_TEST
  loader: { '.svg': 'copy' },
  logLevel: 'warning',
}).catch(() => process.exit(1)); // esbuild has printed the errors
