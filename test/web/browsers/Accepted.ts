/** Findings of `support.release.test.ts` that do no harm in Safari 16.4, by reason. */

export const inScripts = {
  "start/Polyfills.ts adds it": ["AbortSignal.any()", "Map.groupBy()", "Object.groupBy()", "URL.canParse()"],
  "a library checks for it, or catches the error": [
    "Error.captureStackTrace()",
    "Navigation.currentEntry()",
    "Navigation.navigate()",
    "Navigation.transition()",
    "clearImmediate",
    "navigator.connection()",
    "navigator.userAgentData()",
    "postTask",
    "scheduler",
    "setImmediate",
    "skipTransition",
    "startViewTransition"
  ],
  "a method of Intl.Locale, which Safari has had since 14": ["maximize"],
  "a function of the app or of a library has the same name": [
    "added",
    "build",
    "bytes",
    "createContext",
    "destroy",
    "dispatch",
    "flip",
    "forget",
    "removed",
    "revoke",
    "run",
    "skipped",
    "try",
    "use"
  ]
}

/** React Aria checks for the method before this call. Other calls of the method remain findings. */
export const guardedCall = ".checkVisibility({visibilityProperty:!0})"

export const inStyles = {
  "Safari 16.4 has it, though not all browsers of 2022 did": [
    "At-rule '@container'",
    "Function 'color-mix'",
    "Property 'accent-color'",
    "Property 'container'",
    "Property 'outline'",
    "Property 'overscroll-behavior'",
    "Selector 'has'",
    "Value 'subgrid' of property 'grid-template-columns'",
    "Value 'ui-monospace' of property 'font-family'"
  ],
  "the rules also have it with the prefix -webkit-": ["Property 'user-select'"],
  "it only turns off what Safari lacks": ["Property 'forced-color-adjust'", "Property 'overflow-anchor'"],
  "a refinement, without which the page works": [
    "Property 'field-sizing'",
    "Property 'resize'",
    "Property 'scrollbar-gutter'",
    "Property 'scrollbar-width'",
    "Property 'text-wrap'"
  ]
}
