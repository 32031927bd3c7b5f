/** Texts of the page that lists drafts and scheduled posts. */
export const drafts = {
  cancelQuestion: "¿Eliminar esta publicación? No aparecerá.",
  changedElsewhere:
    "Esto se modificó en otro lugar después de que empezaras a editarlo. Al guardar se reemplazará ese cambio.",
  changeTime: "Cambiar hora",
  discardQuestion: "¿Eliminar este borrador?",
  draftsEmpty: "No hay borradores",
  draftsEmptyHint: "Lo que no termines se queda aquí, en este navegador.",
  draftsTitle: "Borradores y programadas",
  heldTitle: "Publicaciones retenidas",
  review: { pending: "Pendiente de aprobación", approved: "Aprobada", rejected: "Rechazada", failed: "No publicada" },
  reviewHint: {
    pending: "Solo es visible para ti y para los moderadores. Si nadie decide en 30 días, se elimina.",
    rejected: "No se publicará. Se elimina a los 30 días."
  },
  scheduledEmpty: "No hay nada programado",
  scheduledEmptyHint: "Mientras escribes, elige «Más» y luego «Publicar más tarde»."
}
