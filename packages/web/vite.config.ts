/**
 * Builds the app for browsers and, with `--ssr`, the renderer for the server. `src/Build.ts` runs both, and
 * `src/DevServer.ts` serves the sources.
 */
import { defineConfig } from "vite"
import { emojiPlugin } from "./src/emoji/EmojiPlugin.ts"

export default defineConfig(({ command, isSsrBuild = false }) => ({
  base: "/",
  plugins: [emojiPlugin],
  // Every build is for production, also if NODE_ENV has another value, as in tests.
  ...(command === "build" && {
    define: { "process.env.NODE_ENV": '"production"' },
    oxc: { jsx: { runtime: "automatic", development: false } },
    // The renderer is one file. It then loads fast, and needs no packages where it runs.
    ssr: { noExternal: true }
  }),
  publicDir: isSsrBuild ? false : "public",
  build: {
    target: "es2023",
    assetsInlineLimit: 0,
    emptyOutDir: true,
    manifest: isSsrBuild ? false : "manifest.json",
    modulePreload: { polyfill: false },
    rolldownOptions: {
      input: isSsrBuild
        ? "src/server.tsx"
        : { browser: "src/browser.tsx", boot: "src/boot.ts", worker: "src/offline/worker.ts" },
      // A service worker controls only the folder that it comes from.
      output: {
        entryFileNames: ({ name }) =>
          isSsrBuild ? "server.js" : name === "worker" ? "worker.js" : "assets/[name]-[hash].js"
      },
      // Then `boot.ts` needs no imports, and can run before the first paint.
      optimization: { inlineConst: { mode: "all", pass: 2 } }
    }
  }
}))
