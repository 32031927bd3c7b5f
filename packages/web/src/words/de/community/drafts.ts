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
  heldTitle: "Zurückgehaltene Beiträge",
  review: {
    pending: "Wartet auf Freigabe",
    approved: "Freigegeben",
    rejected: "Abgelehnt",
    failed: "Nicht veröffentlicht"
  },
  reviewHint: {
    pending:
      "Nur du und die Moderation sehen diesen Beitrag. Entscheidet niemand innerhalb von 30 Tagen, wird er gelöscht.",
    rejected: "Dieser Beitrag wird nicht veröffentlicht. Er wird nach 30 Tagen gelöscht."
  },
  scheduledEmpty: "Nichts geplant",
  scheduledEmptyHint: "Wähle beim Schreiben „Mehr“ und dann „Später posten“."
}
