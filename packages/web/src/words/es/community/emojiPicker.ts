/** Texts of the picker of emoji. */
export const emojiPicker = {
  title: "Emojis",
  search: "Buscar emojis",
  nothing: "No se encontró ningún emoji",
  recent: "Recientes",
  groupsTitle: "Categorías",
  tone: "Tono de piel",
  tones: {
    none: "Predeterminado",
    light: "Claro",
    mediumLight: "Claro medio",
    medium: "Medio",
    mediumDark: "Oscuro medio",
    dark: "Oscuro"
  },
  groups: {
    smileys: "Caras",
    people: "Personas",
    nature: "Animales y naturaleza",
    food: "Comida y bebida",
    places: "Viajes y lugares",
    activities: "Actividades",
    objects: "Objetos",
    symbols: "Símbolos",
    flags: "Banderas"
  }
}
