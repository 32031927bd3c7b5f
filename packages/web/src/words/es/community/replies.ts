/** Texts for deciding who can reply. */
export const replies = {
  policy: "Quién puede responder",
  choices: {
    everybody: "Todos pueden responder",
    followers: "Responden los seguidores",
    mentioned: "Responden los mencionados",
    nobody: "Sin respuestas"
  },
  barred: { reply: "Ahora no puedes responder a esta publicación.", quote: "Ahora no puedes citar esta publicación." },
  inGroup: { everybody: "Responden los miembros", followers: "Solo responden mis seguidores" },
  hint:
    "Vale para todo el hilo. Las respuestas que ya existen se quedan. Si pueden responder tus seguidores, también pueden las personas que mencionaste. Tú siempre puedes.",
  hide: "Ocultar la respuesta de mi hilo",
  hidden: "Respuesta oculta. Quien quiera aún puede verla.",
  show: "Mostrar la respuesta en mi hilo",
  shown: "La respuesta vuelve a estar en tu hilo.",
  lock: "Cerrar el hilo",
  locked: "Hilo cerrado. Solo los moderadores pueden responder.",
  unlock: "Reabrir el hilo",
  unlocked: "Hilo reabierto.",
  posting: "Solo los moderadores pueden iniciar hilos"
}
