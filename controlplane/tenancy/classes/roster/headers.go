package roster

import (
	"strings"
	"unicode"

	"golang.org/x/text/unicode/norm"
)

// Field is the meaning of a column.
type Field string

// The fields that Options.Columns can name.
const (
	FullName  Field = "name"
	FirstName Field = "first"
	LastName  Field = "last"
	Email     Field = "email"
	Username  Field = "username"
	Number    Field = "id"
	Role      Field = "role"
)

// rowID is a column named only "ID". It can be a student ID, a platform's internal ID or a row number.
const rowID Field = "row-id"

var fields = []Field{FullName, FirstName, LastName, Email, Username, Number, Role}

// headers maps the headerKey of a column's header to its field. Words such as "Nom" and "Nombre" are listed as full
// names. Next to a column with one part of the name, they are read as the other part.
var headers = vocabulary(map[Field]string{
	FullName: `name, names, full name, student, student name, display name, sortable name, participant, learner,
		last name first name, first name last name, first name surname, name vorname, nachname vorname, vollständiger name,
		teilnehmer, nom, nom complet, nom prénom, étudiant, nombre, nombre completo, nombre y apellidos, apellidos y nombre,
		alumno, estudiante, nome, nome completo, aluno, studente, naam, namn, navn, nimi, név, nume, imię i nazwisko, jméno,
		ad soyad, adı soyadı, họ và tên, họ tên, nama, фио, піб, имя, ім'я, студент, ονοματεπώνυμο, όνομα, שם, שם מלא,
		الاسم, اسم الطالب, نام, नाम, ชื่อ, ชื่อ-สกุล, 姓名, 学生姓名, 學生姓名, 氏名, 学生氏名, 名前, 이름, 성명`,
	FirstName: `first name, first, given name, forename, vorname, prénom, nombres, primeiro nome, voornaam, förnamn, fornavn,
		etunimi, keresztnév, prenume, imię, křestní jméno, ad, adı, tên, שם פרטי, الاسم الأول, 名, 名字`,
	LastName: `last name, last, surname, family name, nachname, familienname, nom de famille, apellido, apellidos, sobrenome,
		apelido, cognome, achternaam, efternamn, etternavn, efternavn, sukunimi, vezetéknév, nazwisko, příjmení, soyad, soyadı,
		họ, фамилия, прізвище, επώνυμο, επίθετο, שם משפחה, اسم العائلة, الاسم الأخير, نام خانوادگی, นามสกุล, 姓, 姓氏, 성`,
	Email: `email, emails, mail, email address, student email, e-mail-adresse, mailadresse, courriel, adresse de courriel,
		adresse e-mail, correo, correo electrónico, dirección de correo, endereço de email, indirizzo email, e-mailadres,
		e-post, e-postadress, sähköposti, adres e-mail, e-posta, почта, эл. почта, электронная почта, адрес электронной почты,
		електронна пошта, דוא"ל, البريد الإلكتروني, ईमेल, อีเมล, 邮箱, 电子邮件, 电子邮箱, 電子郵件, メール, メールアドレス, 이메일, 이메일 주소`,
	Username: `username, user, login, login name, login id, sis login id, netid, benutzername, anmeldename, nom d'utilisateur,
		identifiant, usuario, nombre de usuario, nome utente, gebruikersnaam, användarnamn, nazwa użytkownika, kullanıcı adı,
		логин, логін, имя пользователя, 用户名, 帳號, ユーザ名, ユーザー名, 아이디`,
	Number: `student id, student number, student no, id number, sis user id, sis id, student sis id, matriculation number, orgdefinedid,
		matrikelnummer, matrikelnr, matr.-nr., id-nummer, numéro d'identification, numéro étudiant, matricule, número de id,
		matrícula, matricola, studentnummer, numer albumu, nr indeksu, öğrenci no, mssv, индивидуальный номер,
		номер зачётной книжки, الرقم الجامعي, 学号, 學號, 学籍番号, 学生番号, idナンバー, 학번`,
	Role:  `role, roles, role/status, course role, rolle, rollen, rolle/status, rol, ruolo, papel, rola, роль, роли, 角色, ロール, 역할`,
	rowID: `id, user id`,
})

// otherRoles has the roles that get no account. An unknown role counts as a student.
var otherRoles = vocabulary(map[bool]string{true: `teacher, editing teacher, non-editing teacher, instructor, ta,
	teaching assistant, grader, designer, course builder, observer, manager, administrator, course administrator,
	group administrator, tutor, course tutor, waiting list, kursadministrator, kursadministration, gruppenadministrator,
	kurstutor, trainer/in, dozent, dozent/in, warteliste, enseignant, profesor, professor, docente, преподаватель, учитель,
	教师, 教師, 교수`})

// sisIDs has the headers of the school's own student ID. Beside it, Canvas calls its internal ID "Student ID".
var sisIDs = vocabulary(map[bool]string{true: `sis user id, sis id, student sis id`})

// Blackboard's gradebook keeps dropped students, and says in one column whether the course is available to them.
var (
	availability = vocabulary(map[bool]string{true: `availability, verfügbarkeit, disponibilité, disponibilidad, disponibilidade, beschikbaarheid`})
	unavailable  = vocabulary(map[bool]string{true: `no, nein, non, não, nee`})
)

// Moodle's gradebook can include suspended students. It then has a column Suspended, whose cells are empty or the word for yes.
// Its list of participants has the same word as a status.
var (
	suspended     = vocabulary(map[bool]string{true: `suspended, gesperrt, suspendu, suspendido, suspendida, suspenso, sospeso, geschorst`})
	statusHeaders = vocabulary(map[bool]string{true: `status, enrolment status, enrollment status, statut, estatus, estado, stato`})
	notSet        = vocabulary(map[bool]string{true: `0, false, n`})
)

// gradebookLabels has the labels of the rows that describe the assignments in Google Classroom's grades.
var gradebookLabels = vocabulary(map[bool]string{true: `date, points, class average, datum, punkte, fecha, puntos`})

// totals has the labels of a row that sums up a table.
var totals = vocabulary(map[bool]string{true: `total, totals, grand total, subtotal, count, average, overall average,
	points possible, summe, gesamt, anzahl, totale, totaal, razem, итого, всего, 合计, 合計, 합계`})

// vocabulary indexes comma-separated phrases by their headerKey.
func vocabulary[T comparable](lists map[T]string) map[string]T {
	out := map[string]T{}
	for meaning, list := range lists {
		for phrase := range strings.SplitSeq(list, ",") {
			out[headerKey(phrase)] = meaning
		}
	}
	return out
}

// headerKey reduces text to its lowercase letters and digits, without accents.
func headerKey(text string) string {
	return strings.Map(func(c rune) rune {
		if !unicode.IsLetter(c) && !unicode.IsDigit(c) {
			return -1
		}
		return unicode.ToLower(unicode.ToUpper(c)) // also folds the dotless i and the final sigma
	}, norm.NFKD.String(text))
}

// fieldOf returns the field that a header names, or "". It ignores a remark, as in "Email (school)".
func fieldOf(header string) Field {
	header, _, _ = strings.Cut(header, " (")
	return headers[headerKey(header)]
}
