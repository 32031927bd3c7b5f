/** Texts about lists and followed hashtags. */
import { counted } from "../Grammar.ts"

export const lists = {
  hint: "Una lista es una cronología aparte, con las personas que elijas.",
  empty: "Aún no tienes listas",
  create: "Nueva lista",
  name: "Nombre",
  namePlaceholder: "Familia, noticias, aves…",
  edit: "Editar lista",
  settings: "Ajustes",
  members: "Personas",
  memberCount: counted("es", { one: "# persona", other: "# personas" }),
  replies: "¿Qué respuestas aparecen?",
  repliesPolicy: {
    list: "Respuestas a personas de la lista",
    followed: "Respuestas a personas que sigues",
    none: "Ninguna"
  },
  exclusive: "No mostrar en Inicio",
  exclusiveHint: "Lo que publiquen las personas de esta lista aparecerá solo aquí.",
  remove: "Eliminar lista",
  removeSure: "Se eliminará la lista. Seguirás a las mismas personas.",
  removed: (title: string) => `Se eliminó ${title}`,
  noPosts: "Aún no hay publicaciones",
  noPostsHint: "Aquí aparecerá lo que publiquen las personas de esta lista.",
  noMembers: "Aún no hay nadie en esta lista",
  addPeople: "Añadir personas",
  find: "Buscar personas para añadir",
  add: "Añadir",
  takeOut: "Quitar",

  tags: "Hashtags que sigues",
  tagsHint: "Las publicaciones con estos hashtags aparecen en Inicio.",
  tagsEmpty: "Aún no sigues ningún hashtag",
  tagsEmptyHint: "Abre un hashtag y toca «Seguir». Sus publicaciones aparecerán en Inicio.",
  explore: "Explorar"
}
