/** Texts about the ranked timeline. */
export const forYou = {
  hint: "Ajusta tus recomendaciones",
  adjust: "Ajustar esta cronología",
  end: "A continuación, las mejores publicaciones anteriores que viste o te perdiste.",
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
    related_posts: "Suele gustar junto con publicaciones que te gustaron",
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
  languagesHint:
    "Si no eliges ninguno, ves todos los idiomas. Las personas que sigues y las publicaciones sin idioma aparecen siempre.",
  addLanguage: "Añadir un idioma",
  removeLanguage: (name: string) => `Quitar ${name}`,
  tuning: {
    learning: "Aprendizaje",
    weights: "Pesos",
    weightsHint: "Cuánto cuenta cada fuente en el orden.",
    learn: "Aprender de este servidor",
    learnHint: "«Para ti» adapta sus plazos y pesos a lo que gusta a los miembros. Si no, quedan fijos.",
    hint: "Qué tal ordena y qué ha aprendido",
    hitRate: "Tasa de aciertos",
    popularity: "Solo publicaciones populares",
    about:
      "Con qué frecuencia una publicación estaba entre las 20 primeras de una persona justo antes de que le diera me gusta, la republicara o la respondiera.",
    trials: "Interacciones comprobadas",
    none:
      "Aún no hay mediciones. El servidor aprende cada hora, cuando las cuentas consolidadas interactúan con publicaciones.",
    source: "Fuente",
    weight: "Peso",
    origin: "Definido por",
    origins: { default: "Valor predeterminado", learned: "Aprendizaje", setting: "Operador" },
    sources: {
      followed_account: "De cuentas seguidas",
      followed_hashtag: "Con hashtags seguidos",
      followees_engaged: "Gusta a cuentas seguidas"
    }
  },
  ownerSwitch: "Ofrecer «Para ti»",
  ownerHint:
    "Una cronología ordenada por interés junto a la habitual. Usa los me gusta, las republicaciones y las respuestas de los últimos días."
}
