/**
 * Prepares React Aria for our Content-Security-Policy. It adds a style element for its buttons, which the policy
 * refuses, unless there is an element with this id. `overlays.css` has the same rule. Import this file before any
 * component of React Aria.
 */
const styleId = "react-aria-pressable-style"

if (document.getElementById(styleId) === null) {
  document.head.append(Object.assign(document.createElement("meta"), { id: styleId }))
}
