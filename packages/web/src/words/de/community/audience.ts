/** Texts about comments, and about giving published posts fewer readers. */
import { counted } from "../../Grammar.ts"

export const audience = {
  commentOn: (name: string) =>
    `Das sehen alle, die den Beitrag von ${name} sehen: die Follower und die darin erwähnten Personen.`,
  asComments: "Meine Antworten für Follower aus anderen Apps als Kommentare senden",
  asCommentsHint:
    "Unter einem Beitrag für Follower sehen dann dessen Leser deine Antwort statt deiner Follower, auch wenn die App etwas anderes anzeigt.",
  narrow: "Sichtbarkeit einschränken",
  narrowHint:
    "Der Beitrag behält „Gefällt mir“, Antworten und Datum. Kommentare erhalten die neue Sichtbarkeit des Beitrags, andere Antworten behalten ihre eigene. Andere können eine Kopie gespeichert haben.",
  noUndo: "Das lässt sich nicht rückgängig machen.",
  limit: "Einschränken",
  past: "Frühere Beiträge",
  pastHint: "Schränke die Sichtbarkeit all deiner früheren Beiträge auf einmal ein.",
  limitPast: "Frühere Beiträge einschränken",
  limitPastHint:
    "Beiträge mit weniger Lesern bleiben, wie sie sind. Das gilt auch für geteilte Beiträge, Beiträge in Gruppen und geplante Beiträge.",
  lock: "Neue Follower bestätigen. Sonst können dir alle folgen und diese Beiträge lesen.",
  asDefault: (name: string) => `„${name}“ als Standard für neue Beiträge verwenden`,
  limiting: counted("de", { other: "Deine Beiträge werden eingeschränkt, bisher #. Du kannst diese Seite verlassen." }),
  limited: counted("de", {
    one: "Fertig: # Beitrag wurde eingeschränkt.",
    other: "Fertig: # Beiträge wurden eingeschränkt."
  })
}
