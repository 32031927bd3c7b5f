/** Texts about replies, threads, emoji and who reacted to a post. */
import type { Words } from "../en.ts"
import { counted } from "../Grammar.ts"

export const threads: Words["threads"] = {
  add: "Añadir otra publicación",
  remove: (number: number) => `Quitar la publicación ${number}`,
  text: (number: number) => `Publicación ${number} del hilo`,
  placeholder: "Continúa tu hilo",
  postAll: "Publicar todo",
  continues: counted("es", {
    one: "Ya hay # publicación de este hilo. El resto irá a continuación.",
    other: "Ya hay # publicaciones de este hilo. El resto irá a continuación."
  }),
  held:
    "Una publicación de tu hilo espera aprobación. Las siguientes están en tus borradores. Cuando aparezca, cópialas en respuestas a ella.",
  scheduledGone:
    "La publicación programada ya se publicó o se eliminó. Tus cambios siguen aquí y puedes enviarlos como una publicación nueva.",
  postedEarlier: "Tu versión anterior sí se publicó. Tus cambios siguen aquí: publícalos también o quítalos.",
  postBy: (name: string) => `Publicación de ${name}`,
  addEmoji: "Añadir un emoji",
  react: "Reaccionar",
  reactions: "Reacciones",
  noLikes: "Aún no le gusta a nadie",
  noReposts: "Aún no se ha republicado",
  hiddenPeople: "No puedes ver a estas personas"
}
