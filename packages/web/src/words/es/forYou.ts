/** Texts about the ranked timeline. */
export const forYou = {
  title: "Para ti",
  chronological: "Últimas publicaciones",
  hint: "Ajusta tus recomendaciones",
  adjust: "Ajustar esta cronología",
  end: "Las publicaciones que ya viste aquí no vuelven a aparecer.",
  lookAgain: "Buscar más",
  isOff: "Este servidor ha desactivado «Para ti»",
  reasons: {
    follow: (name: string) => `Sigues a ${name}`,
    hashtag: (tag: string) => `Sigues #${tag}`,
    like: (name: string) => `A ${name} le gustó esto`,
    repost: (name: string) => `${name} lo republicó`,
    reply: (name: string) => `${name} respondió a esto`,
    similar_likes: "Les gusta a personas con tus mismos gustos",
    community: "Tendencia en tu comunidad",
    popular: "Popular en este servidor",
    small_account: "Novedad de una cuenta pequeña",
    recent: "Reciente en este servidor",
    common_list: "El servidor está ocupado: todos reciben esta lista"
  },
  score: (score: string) => `Puntuación ${score}`,
  showLess: "Mostrar menos como esto",
  showingLess: "Verás menos de esta persona y de estos hashtags",
  showLessHint: "Elige esto en el menú de una publicación para ver menos de su autor y de sus hashtags.",
  forget: (count: number) => `Deshacer en todas las publicaciones (${count})`,
  strangers: "Publicaciones de personas que no sigues",
  shares: {
    none: "Ninguna",
    few: "Una cuarta parte",
    half: "La mitad",
    most: "Tres cuartas partes"
  },
  languages: "Idiomas",
  languagesHint: "Si no eliges ninguno, ves todos los idiomas. Las publicaciones sin idioma aparecen siempre.",
  addLanguage: "Añadir un idioma",
  removeLanguage: (name: string) => `Quitar ${name}`,
  ownerSwitch: "Ofrecer «Para ti»",
  ownerHint:
    "Una cronología ordenada por interés junto a la habitual. Usa los me gusta, las republicaciones y las respuestas de los dos últimos días."
}
