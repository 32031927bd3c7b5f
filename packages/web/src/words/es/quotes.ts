/** Texts about quotes. */
export const quotes = {
  quote: "Citar",
  notAllowed: "No puedes citar esta publicación",
  remove: "Quitar la publicación citada",
  policy: "Quién puede citar",
  newPosts: "Quién puede citar las publicaciones nuevas",
  thisPost: "Pueden citar esta publicación",
  earlierStay: "Las citas que ya existen se mantienen. Puedes retirar tu publicación de cada una.",
  revoke: "Retirar mi publicación de esta cita",
  revokeQuestion: "¿Retirar tu publicación de esta cita? No se puede deshacer.",
  none: "Aún no hay citas",
  list: "Ver citas",
  ownHint:
    "Puedes quitar tu publicación de cualquier cita desde su menú. Tras un bloqueo, la cita aparece sin su texto.",
  hidden: "Las citas están ocultas para ti",
  policies: { public: "Cualquiera", followers: "Mis seguidores", nobody: "Solo yo" },
  choices: { public: "Cualquiera puede citar", followers: "Seguidores pueden citar", nobody: "Sin citas" }
}
