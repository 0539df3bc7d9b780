-- Title: Renew certificates
-- Rule: A certificate that the city claims has not expired.
-- Principle: 3
-- Weight: 1
-- Source: Japan's model for smart cities

SELECT city, subject AS about, iif(conformity_expires_on >= day, 'MET', 'OVERDUE') AS verdict, conformity_expires_on AS due_on, id AS because
FROM as_of, own_commitment WHERE conformity_expires_on IS NOT NULL AND state IS NOT 'ABANDONED';

/* Cases

# One is valid and one has expired.
com/1 {conformity: {kind: CERTIFIED, expires_on: 2027-03-01}}
com/2 {conformity: {kind: CERTIFIED, expires_on: 2026-03-01}}
= com/1 MET 2027-03-01
= com/2 OVERDUE 2026-03-01
*/
