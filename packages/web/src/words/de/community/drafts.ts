/** Texts of the page that lists drafts and scheduled posts. */
export const drafts = {
  cancelQuestion: "Diesen Beitrag löschen? Er wird dann nicht gepostet.",
  changedElsewhere:
    "Das wurde an anderer Stelle geändert, nachdem du mit dem Bearbeiten begonnen hast. Speichern ersetzt diese Änderung.",
  changeTime: "Zeit ändern",
  discardQuestion: "Diesen Entwurf löschen?",
  draftsEmpty: "Keine Entwürfe",
  draftsEmptyHint: "Was du nicht fertig schreibst, bleibt hier, in diesem Browser.",
  draftsTitle: "Entwürfe und geplante Beiträge",
  scheduledEmpty: "Nichts geplant",
  scheduledEmptyHint: "Wähle beim Schreiben „Mehr“ und dann „Später posten“."
}
