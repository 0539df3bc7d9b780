package spec

// collectDoubts adds a vector for each clause of N12 and N13, and for each way to misread one.
func (u *suite) collectDoubts() {
	u.collect("absence", doubtCases)
	u.collect("absence", doubtedWordCases())
}

// hasApp appends a system of a type that means no technology.
func (s *scene) hasApp(name string, changes ...any) *scene {
	return s.say("dep/1", named(name, "APP"), changes...)
}

var doubtCases = cases{
	"N12 a word of a carrying technology":  func(s *scene) { s.lone().hasApp("Gesture recognition").absent("BiometricCapability", 0) },
	"N12 a word of a doubting technology":  func(s *scene) { s.lone().hasApp("Hulpzuil").absent("intercom", 0) },
	"N12 a pair of a carrying technology":  func(s *scene) { s.lone().hasApp("It compares faces").absent("BiometricCapability", 0) },
	"N12 a pair of a doubting technology":  func(s *scene) { s.lone().hasApp("Het leest uw kenteken").absent("cctv", 0) },
	"N12 a listed word with an open end":   func(s *scene) { s.lone().hasApp("Intercoms").absent("intercom", 0) },
	"N12 a pair with open ends":            func(s *scene) { s.lone().hasApp("Scanwagens bij straatparkeren").absent("licence plates", 0) },
	"N12 a denial":                         func(s *scene) { s.lone().hasApp("No face recognition").absent(faces, 0) },
	"true a listed word with closed ends":  func(s *scene) { s.lone().hasApp("Suave").absent("camera drones", 0) },
	"true only the first side of a pair":   func(s *scene) { s.lone().hasApp("It blurs faces").absent(faces, 0) },
	"true sides of two pairs":              func(s *scene) { s.lone().hasApp("Gezicht matches").absent(faces, 0) },
	"true a doubt about a doubt":           func(s *scene) { s.lone().hasApp("CCTV").absent("de_identified_image", 0) },
	"true named by others":                 func(s *scene) { s.lone().hasApp("CCTV", "provenance", "IMPORTED_BY_OTHERS").absent("cctv", 0) },
	"true named in a notice":               func(s *scene) { s.lone().say("not/2", notice("CCTV")).absent("cctv", 0) },
	"true named later in a lone log":       func(s *scene) { s.lone().hasApp("CCTV", "declared_at", stamp(day(6))).absent("cctv", 0) },
	"true named after the day was closed":  func(s *scene) { s.anchor(6, 6, 6).hasApp("CCTV", "declared_at", stamp(day(7))).absent("cctv", 0) },
	"true a type with another device":      func(s *scene) { s.lone().say("dep/1", named("The quay", "CAMERA_SYSTEM", "radar")).absent("cctv", 0) },
	"true the type of another technology":  func(s *scene) { s.lone().say("dep/1", named("The quay", "ROBOT_OR_DRONE")).absent("cctv", 0) },
	"true mixed alphabets beside the term": func(s *scene) { s.lone().absent(faces, 0)["word"] = "K\u0435strel" },
	"N12 a doubting code among the capabilities": func(s *scene) {
		s.lone().listsImage("capabilities", "DTPR_DEVICE_TECH").absent("cctv", 0)
	},
	"true a doubting code of another scheme": func(s *scene) { s.lone().listsImage("tech", "LOCAL").absent("cctv", 0) },
	"true sides of a pair in two texts": func(s *scene) {
		body := named("A list", "APP")
		body["words"] = []object{{"head": "Faces", "meaning": "text", "value": "Compared"}}
		s.lone().say("dep/1", body, "schema", 5).absent(faces, 0)
	},
	"N12 a comma after a word in doubt": func(s *scene) {
		s.say("not/2", notice("Made by Kestrel"), "declared_at", stamp(day(6))).unsaid("Kestrel,")
	},
	"N12 a comma after a word of rules 1": func(s *scene) {
		claim := s.lone().say("not/2", notice("Free Wi-Fi")).unsaid("wifi,")
		delete(claim, "rules")
	},
}

// listsImage appends a system with the code "image". A code is a text too, and most codes are among
// their technology's words. This one is not, so it can raise a doubt only as a code.
func (s *scene) listsImage(field, scheme string) *scene {
	body := named("The quay", "APP")
	body["deployment"].(object)[field] = []object{{"scheme": "SCHEME_" + scheme, "code": "image"}}
	return s.say("dep/1", body)
}

func doubtedWordCases() cases {
	all := cases{}
	for name, word := range map[string]string{
		"N12 a full stop after the word":         "Kestrel.",
		"N12 a semicolon after the word":         "Kestrel;",
		"N12 a colon after the word":             "Kestrel:",
		"N12 an exclamation mark after the word": "Kestrel!",
		"N12 a question mark after the word":     "Kestrel?",
		"N12 spaces between marks":               "Kestrel, , ",
		"N12 a comma after an open start":        "*strel,",
		"N6 a comma after the star":              "Kestrel*,",
		"true a comma before the star":           "Kestrel,*",
		"true a comma before the word":           ",Kestrel",
		"true a comma before a no-break space":   "Kestrel,\u00a0",
		"true a fullwidth comma":                 "Kestrel\uff0c",
		"true a comma after an absent word":      "Plover,",
		"true a comma after one letter":          "X,",

		"N13 one Cherokee letter":                        "\u13e6estrel",
		"N13 one Coptic letter":                          "\u2c94estrel",
		"N13 one Lisu letter":                            "\ua4d7estrel",
		"N13 Greek beside Cyrillic":                      "\u039a\u0435",
		"N13 a variation selector":                       "Plover\ufe0f",
		"N13 marks between two alphabets":                "Plove\u0301\u0903\u20dd\u0433", // Mn, Mc and Me
		"N13 a mu between two alphabets":                 "Plove\u03bc\u0433",
		"N13 a capital mu":                               "\u039cerlin",
		"N13 a sign that is Greek until normalised":      "Plover\u1fef",
		"true a sign that is Latin once normalised":      "Яндекс™",
		"true a sign with the script extension Cyrillic": "Plover\u2e43",
		"true a Cyrillic mark on a Latin letter":         "Plo\u0483ver",
		"true a soft hyphen":                             "Plo\u00adver",
		"true a digit between two alphabets":             "Яндекс2Go",
	} {
		all[name] = func(s *scene) { s.lone().say("not/2", notice("Kestrel makes model X")).unsaid(word) }
	}
	return all
}
