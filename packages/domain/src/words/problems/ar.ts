import { isolated } from "../Languages.ts"
import type { ProblemTexts } from "./en.ts"

const freeSpace = "حرّر بعض المساحة أو وسّع القرص. تعرض صفحة «التخزين» في الإدارة من يستخدمها، وتتيح تحديد حصة."

const makeBackups =
  "اضبط BACKUP_TO لإنشاء نسخة كل ليلة خارج مجلد البيانات، أو شغّل «rookery backup». إذا كانت أداة أخرى تنشئ نسخك الاحتياطية، فاضبط BACKUP_WARN_DAYS=0."

const endTransaction =
  "أنهِ المعاملة في برنامجها، أو نفّذ «SELECT pg_terminate_backend(PID)» في PostgreSQL، وهذا يلغي تغييراتها."

export const problems: ProblemTexts = {
  kinds: {
    "disk-low": {
      text: ({ folder, freeBytes, reserveBytes }) =>
        `قرص ${isolated(folder)} شبه ممتلئ. المساحة المتاحة: ${isolated(freeBytes)}. يتوقف الرفع والنسخ الاحتياطي عند ${
          isolated(reserveBytes)
        }.`,
      advice: freeSpace
    },
    "disk-full": {
      text: ({ folder, freeBytes, reserveBytes }) =>
        `قرص ${isolated(folder)} ممتلئ، لذا يُرفض الرفع والنسخ الاحتياطي إليه. المساحة المتاحة: ${
          isolated(freeBytes)
        }. الاحتياطي: ${isolated(reserveBytes)}.`,
      advice: freeSpace
    },
    "database-full": {
      text: () => "لا تستطيع قاعدة البيانات الكتابة لأن قرصها ممتلئ.",
      advice: "حرّر بعض المساحة على جهاز PostgreSQL أو وسّع قرصه. لا تحذف ملفات قاعدة البيانات أبدًا."
    },
    "backup-failed": {
      text: ({ reason }) => `فشل النسخ الاحتياطي الليلي: ${isolated(reason)}`,
      advice: "عالج السبب. يعيد الخادم المحاولة تلقائيًا، والأمر «rookery backups now» يحاول فورًا."
    },
    "backup-old": {
      text: ({ writtenAt }) => `تاريخ آخر نسخة احتياطية كاملة هو ${isolated(writtenAt)}.`,
      advice: makeBackups
    },
    "backup-none": {
      text: () => "لم ينشئ هذا الخادم أي نسخة احتياطية.",
      advice: makeBackups
    },
    "backup-only-local": {
      text: ({ folder }) => `النسخ الاحتياطية الحديثة موجودة في ${isolated(folder)} فقط، وستضيع مع هذا الجهاز.`,
      advice: "اضبط BACKUP_TO على مخزن كائنات أو قرص آخر. أو شغّل «rookery backup» بانتظام، واحفظ الملف على جهاز آخر."
    },
    "media-missing": {
      text: ({ folder }) => `هناك ملفات مرفوعة مفقودة من ${isolated(folder)}. ربما فُقد المجلد عند استبدال حاوية.`,
      advice:
        "ضع MEDIA_FOLDER على وحدة تخزين دائمة تتشاركها كل العمليات، أو استخدم مخزن كائنات. ثم استعد الملفات من المجلد القديم أو من نسخة احتياطية."
    },
    "clock-jumped": {
      text: ({ endAt, fromAt, toAt }) =>
        `قفزت ساعة الخادم من ${isolated(fromAt)} إلى ${
          isolated(toAt)
        }. إما أنها خاطئة أو أن الخادم كان متوقفًا. حذف البيانات القديمة متوقف حتى ${isolated(endAt)} على أبعد تقدير.`,
      advice:
        "إن كان الوقت خاطئًا فصحّحه وأعد تشغيل الخادم. وإن كان صحيحًا فأكّد ذلك في صفحة الإدارة أو بالأمر «rookery clock confirm»."
    },
    "clock-set-back": {
      text: ({ fromAt, toAt }) =>
        `أُرجعت ساعة الخادم من ${isolated(fromAt)} إلى ${
          isolated(toAt)
        }. تحتفظ المنشورات السابقة بتواريخها، وتظهر الجديدة فوقها.`,
      advice:
        "إن كان الوقت ما زال خاطئًا فصحّحه. ثم أعد تشغيل الخادم وأكّد الوقت في صفحة الإدارة أو بالأمر «rookery clock confirm»."
    },
    "clock-differs": {
      text: ({ differenceMillis, machine }) =>
        `تختلف ساعة ${isolated(machine)} عن ساعة قاعدة البيانات بمقدار ${
          isolated(differenceMillis)
        }. قد تغيب منشورات عن الخطوط الزمنية.`,
      advice: "فعّل خدمة مزامنة الوقت (NTP) على الجهازين."
    },
    "writer-open": {
      text: ({ ageMillis, name, pid }) =>
        `لدى اتصال قاعدة البيانات ذي المعرّف PID ${pid} (${name}) معاملة كتابة مفتوحة منذ ${ageMillis} على الأقل. تنتظرها التدفقات القابلة للاستئناف وقواعد الكلمات المفتاحية والبحث في التعديلات.`,
      advice: endTransaction
    },
    "reader-open": {
      text: ({ ageMillis, name, pid }) =>
        `لدى اتصال قاعدة البيانات ذي المعرّف PID ${pid} (${name}) معاملة مفتوحة منذ ${ageMillis}. قد تعطّل VACUUM والأقسام الجديدة والترقيات.`,
      advice: endTransaction
    },
    "transaction-prepared": {
      text: ({ ageMillis, name }) =>
        `المعاملة المحضّرة ${name} مفتوحة منذ ${ageMillis}. تنتظرها التدفقات القابلة للاستئناف وقواعد الكلمات المفتاحية والبحث في التعديلات.`,
      advice: "دع برنامجها يكملها، أو نفّذ «ROLLBACK PREPARED 'NAME'» في PostgreSQL، وهذا يلغي تغييراتها."
    },
    "partition-blocked": {
      text: ({ name, pid }) =>
        `يمنع اتصال قاعدة البيانات ذو المعرّف PID ${pid} (${name}) إنشاء قسم جديد للمنشورات تأخر أكثر من يوم.`,
      advice: endTransaction
    },
    "slot-lags": {
      text: ({ name, walBytes }) =>
        `فتحة النسخ المتماثل ${name} متأخرة كثيرًا. يحتفظ PostgreSQL لها بـ ${walBytes} من WAL، وقد يملأ ذلك القرص.`,
      advice: "راجع سجل النسخة المتماثلة أو البرنامج الذي يستخدم الفتحة."
    },
    "slot-unused": {
      text: ({ ageMillis, name, walBytes }) =>
        `فتحة النسخ المتماثل ${name} غير مستخدمة منذ ${ageMillis}. يحتفظ PostgreSQL لها بـ ${walBytes} من WAL، وقد يملأ ذلك القرص.`,
      advice:
        "شغّل النسخة المتماثلة أو البرنامج الذي يستخدم الفتحة. إن لم يعد موجودًا، فنفّذ «SELECT pg_drop_replication_slot('NAME')» في PostgreSQL."
    },
    "job-fails": {
      text: ({ job, reason }) => `مهمة الخلفية ${isolated(job)} تفشل باستمرار: ${isolated(reason)}`,
      advice: "التفاصيل في سجل الخادم. تُعاد المحاولة تلقائيًا."
    },
    "job-hangs": {
      text: ({ job }) => `مهمة الخلفية ${isolated(job)} لم تكتمل منذ وقت طويل.`,
      advice: "ابحث عن اسمها في سجل الخادم. إن لم تجد شيئًا فأعد تشغيل الخادم."
    },
    "cell-unavailable": {
      text: ({ name }) => `الخلية أو مركز البيانات ${isolated(name)} غير متاح. لا يستطيع أعضاؤه استخدام الخادم.`,
      advice: "شغّله أو أصلح الاتصال به. يعرض الأمر «rookery doctor» على جهازه مزيدًا من التفاصيل."
    }
  },
  unknown: {
    text: ({ kind }) => `يبلّغ إصدار أحدث من Rookery عن مشكلة: ${isolated(kind)}`,
    advice: "أكمل الترقية لرؤية التفاصيل."
  },
  mail: {
    subject: ({ server }) => `${isolated(server)} يحتاج إلى انتباهك`,
    body: ({ link, list, server, username }) => `مرحبًا ${isolated(username)}،

اكتشف ${isolated(server)} مشكلة.

${list}

لن يصلك تذكير ما دامت قائمة. الحالة الحالية هنا:

${link}`
  }
}
