-- Name: Duties of membership
-- Rules: O-18 O-25 O-26 O-32 O-33 O-34

-- Only these rules give the overall score and the rank. Every member owes them, whatever it declares.
-- Programs that would count all rules refuse a book with this file: upgrade.
