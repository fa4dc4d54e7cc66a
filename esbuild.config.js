/**
 * Builds static/ into the folder that is given as the argument. `collectstatic`, the wheel and the image run
 * this through k8sarch/frontend.py. With K8SARCH_DEBUG=1 the site runs it whenever a source has changed.
 */
import { globSync, readFileSync } from 'node:fs';
import { relative, resolve, sep } from 'node:path';
import { build } from 'esbuild';

const [outdir] = process.argv.slice(2);
const exit = () => process.exit(1); // esbuild has printed the errors

// A script is an entry point if a template names it.
const scripts = globSync('templates/**/*.html')
  .flatMap((template) => [...readFileSync(template, 'utf8').matchAll(/{% static ['"](js\/[^'"]+)['"]/g)])
  .map((match) => `static/${match[1]}`);

const MAP = 'static/js/sandbox/main.js';
const { metafile } = await build({
  entryPoints: [MAP, ...scripts],
  outdir,
  bundle: true,
  format: 'esm',
  metafile: true,
  write: false,
}).catch(exit);
const importsOf = (file) =>
  metafile.inputs[file].imports.filter(({ kind }) => kind === 'import-statement').map(({ path }) => path);
const mapModules = new Set([MAP]);
for (const file of mapModules) for (const imported of importsOf(file)) mapModules.add(imported);

/**
 * Makes a module that uses a part of the map import all of it. The map then stays in one chunk. Otherwise
 * esbuild makes a chunk for each combination of importers, and a page needs twenty more requests.
 */
const oneChunkForTheMap = {
  name: 'one-chunk-for-the-map',
  setup(plugin) {
    plugin.onLoad({ filter: /\.js$/ }, ({ path }) => {
      const file = relative('.', path).replaceAll(sep, '/');
      if (mapModules.has(file) || !importsOf(file).some((each) => mapModules.has(each))) return null;
      return { contents: `import ${JSON.stringify(resolve(MAP))}; ${readFileSync(path, 'utf8')}` };
    });
  },
};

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
  assetNames: 'fonts/[name]',
  loader: { '.svg': 'copy', '.woff2': 'file' },
  logLevel: 'warning',
  plugins: [oneChunkForTheMap],
}).catch(exit);
