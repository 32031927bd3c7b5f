/** Texts about comments, and about giving published posts fewer readers. */
import { counted } from "../../Grammar.ts"

export const audience = {
  commentOn: (name: string) =>
    `Pueden ver esto quienes ven la publicación de ${name}: sus seguidores y las personas que menciona.`,
  asComments: "Enviar como comentarios mis respuestas para seguidores desde otras apps",
  asCommentsHint:
    "Bajo una publicación para seguidores, verán tu respuesta sus lectores en vez de tus seguidores, diga lo que diga la app.",
  narrow: "Limitar quién puede verla",
  narrowHint:
    "La publicación conserva sus Me gusta, sus respuestas y su fecha. Los comentarios reciben la nueva visibilidad de la publicación, y las demás respuestas conservan la suya. Alguien puede haber guardado una copia.",
  noUndo: "Esto no se puede deshacer.",
  limit: "Limitar",
  past: "Publicaciones anteriores",
  pastHint: "Limita de una vez quién puede ver todas tus publicaciones anteriores.",
  limitPast: "Limitar publicaciones anteriores",
  limitPastHint:
    "Las publicaciones que ya tienen menos lectores no cambian. Tampoco lo que has republicado, lo que has publicado en grupos ni lo programado.",
  lock: "Aprobar a los nuevos seguidores. Si no, cualquiera puede seguirte y leer estas publicaciones.",
  asDefault: (name: string) => `Usar «${name}» por defecto en las publicaciones nuevas`,
  limiting: counted("es", { other: "Limitando tus publicaciones: # hasta ahora. Puedes salir de esta página." }),
  limited: counted("es", { one: "Listo: se limitó # publicación.", other: "Listo: se limitaron # publicaciones." })
}
