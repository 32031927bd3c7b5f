/** Texts of the picker of emoji. */
export const emojiPicker = {
  title: "الرموز التعبيرية",
  search: "ابحث بالإنجليزية",
  nothing: "لم يُعثر على رمز تعبيري",
  recent: "المستخدمة مؤخرًا",
  groupsTitle: "الفئات",
  tone: "لون البشرة",
  tones: {
    none: "افتراضي",
    light: "فاتح",
    mediumLight: "فاتح متوسط",
    medium: "متوسط",
    mediumDark: "داكن متوسط",
    dark: "داكن"
  },
  groups: {
    smileys: "الوجوه",
    people: "الأشخاص",
    nature: "الحيوانات والطبيعة",
    food: "الطعام والشراب",
    places: "السفر والأماكن",
    activities: "الأنشطة",
    objects: "الأشياء",
    symbols: "الرموز",
    flags: "الأعلام"
  }
}
