/** Texts about comments, and about giving published posts fewer readers. */
export const audience = {
  commentOn: (name: string) =>
    `Das sehen alle, die den Beitrag von ${name} sehen: die Follower und die darin erwähnten Personen.`,
  asComments: "Meine Antworten für Follower aus anderen Apps als Kommentare senden",
  asCommentsHint:
    "Unter einem Beitrag für Follower sehen dann dessen Leser deine Antwort statt deiner Follower, auch wenn die App etwas anderes anzeigt.",
  narrow: "Sichtbarkeit einschränken",
  narrowHint:
    "Der Beitrag behält „Gefällt mir“, Antworten und Datum. Antworten behalten ihre eigene Sichtbarkeit, und andere können eine Kopie gespeichert haben.",
  noUndo: "Das lässt sich nicht rückgängig machen.",
  limit: "Einschränken"
}
