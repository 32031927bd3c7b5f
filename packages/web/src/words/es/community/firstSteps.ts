/** Texts of a new member's first steps. */
export const firstSteps = {
  title: "Te damos la bienvenida",
  skip: "Omitir",
  step: (number: number, count: number) => `Paso ${number} de ${count}`,
  next: "Siguiente",
  done: "Listo",
  name: "¿Cómo quieres que te llamen?",
  nameHint: (username: string) =>
    `Tu nombre aparece junto a tu nombre de usuario ${username}. Puedes cambiarlo en los ajustes.`,
  picture: "Añade una imagen",
  pictureHint: "Así te reconocerán más fácilmente. Sirve cualquier imagen.",
  people: "Sigue a algunas personas",
  peopleHint: "Lo que publiquen aparecerá en tu cronología.",
  alone: "Todavía no hay nadie más",
  aloneHint: "Invita a tus amistades y escribe la primera publicación."
}
