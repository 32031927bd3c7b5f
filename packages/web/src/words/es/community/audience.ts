/** Texts about comments, and about giving published posts fewer readers. */
export const audience = {
  commentOn: (name: string) =>
    `Pueden ver esto quienes ven la publicación de ${name}: sus seguidores y las personas que menciona.`,
  asComments: "Enviar como comentarios mis respuestas para seguidores desde otras apps",
  asCommentsHint:
    "Bajo una publicación para seguidores, verán tu respuesta sus lectores en vez de tus seguidores, diga lo que diga la app.",
  narrow: "Limitar quién puede verla",
  narrowHint:
    "La publicación conserva sus Me gusta, sus respuestas y su fecha. Las respuestas conservan su propia visibilidad, y alguien puede haber guardado una copia.",
  noUndo: "Esto no se puede deshacer.",
  limit: "Limitar"
}
