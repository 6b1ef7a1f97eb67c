# JSON: how each type is written and what it is read from, SELECT JSON, INSERT JSON, to_json and from_json.
CREATE TYPE pt (x int, "Y" text, z frozen<set<int>>);
| CREATED TYPE
CREATE TABLE a (k int PRIMARY KEY, asciival ascii, bigintval bigint, blobval blob, booleanval boolean, dateval date, decimalval decimal, doubleval double, floatval float, inetval inet, intval int, smallintval smallint, textval text, timeval time, timestampval timestamp, timeuuidval timeuuid, tinyintval tinyint, uuidval uuid, varcharval varchar, varintval varint, durationval duration, listval list<int>, frozenlistval frozen<list<int>>, setval set<uuid>, frozensetval frozen<set<uuid>>, mapval map<ascii, int>, frozenmapval frozen<map<ascii, int>>, tupleval tuple<int, ascii, uuid>, udtval frozen<pt>, u pt, v vector<float, 2>, mi map<int, text>, lt list<frozen<tuple<int, text>>>, ml map<text, frozen<list<int>>>, sb set<blob>, mt map<timestamp, boolean>, md map<double, int>, mb map<boolean, int>, mf map<frozen<list<int>>, int>, st set<text>);
| CREATED TABLE
INSERT INTO a (k, asciival) VALUES (0, fromJson('"ascii text"'));
| done
SELECT asciival, toJson(asciival) FROM a WHERE k = 0;
| asciival ascii, system.tojson(asciival) text
| : 'ascii text', '"ascii text"'
INSERT INTO a (k, asciival) VALUES (0, fromJson('"ascii \" text"'));
| done
SELECT asciival, toJson(asciival) FROM a WHERE k = 0;
| asciival ascii, system.tojson(asciival) text
| : 'ascii " text', '"ascii \" text"'
INSERT INTO a (k, asciival) VALUES (0, fromJson('"\u1fff\u2013\u33B4\u2014"'));
| ! 1400 org.apache.cassandra.serializers.MarshalException: Invalid ASCII character in string literal: java.nio.charset.UnmappableCharacterException: Input length = 1
@ ! 1400 Invalid ASCII character in string literal: U+1FFF at position 0
SELECT asciival, toJson(asciival) FROM a WHERE k = 0;
| asciival ascii, system.tojson(asciival) text
| : 'ascii " text', '"ascii \" text"'
INSERT INTO a (k, asciival) VALUES (0, fromJson('123'));
| ! 1400 org.apache.cassandra.serializers.MarshalException: Expected an ascii string, but got a Integer: 123
@ ! 1400 Expected an ascii string, but got a Integer: 123
SELECT asciival, toJson(asciival) FROM a WHERE k = 0;
| asciival ascii, system.tojson(asciival) text
| : 'ascii " text', '"ascii \" text"'
INSERT INTO a (k, asciival) VALUES (0, fromJson('null'));
| done
SELECT asciival, toJson(asciival) FROM a WHERE k = 0;
| asciival ascii, system.tojson(asciival) text
| : null, 'null'
INSERT INTO a (k, asciival) VALUES (0, fromJson('""'));
| done
SELECT asciival, toJson(asciival) FROM a WHERE k = 0;
| asciival ascii, system.tojson(asciival) text
| : '', '""'
INSERT INTO a (k, asciival) VALUES (0, fromJson('"a\n\t\u0001b"'));
| done
SELECT asciival, toJson(asciival) FROM a WHERE k = 0;
| asciival ascii, system.tojson(asciival) text
| : 'a\n	b', '"a\n\t\u0001b"'
INSERT INTO a (k, asciival) VALUES (0, fromJson('true'));
| ! 1400 org.apache.cassandra.serializers.MarshalException: Expected an ascii string, but got a Boolean: true
@ ! 1400 Expected an ascii string, but got a Boolean: true
SELECT asciival, toJson(asciival) FROM a WHERE k = 0;
| asciival ascii, system.tojson(asciival) text
| : 'a\n	b', '"a\n\t\u0001b"'
INSERT INTO a (k, asciival) VALUES (0, fromJson('["a"]'));
| ! 1400 org.apache.cassandra.serializers.MarshalException: Expected an ascii string, but got a ArrayList: [a]
@ ! 1400 Expected an ascii string, but got a ArrayList: [a]
SELECT asciival, toJson(asciival) FROM a WHERE k = 0;
| asciival ascii, system.tojson(asciival) text
| : 'a\n	b', '"a\n\t\u0001b"'
INSERT INTO a (k, bigintval) VALUES (0, fromJson('123123123123'));
| done
SELECT bigintval, toJson(bigintval) FROM a WHERE k = 0;
| bigintval bigint, system.tojson(bigintval) text
| : 123123123123, '123123123123'
INSERT INTO a (k, bigintval) VALUES (0, fromJson('"123123123123"'));
| done
SELECT bigintval, toJson(bigintval) FROM a WHERE k = 0;
| bigintval bigint, system.tojson(bigintval) text
| : 123123123123, '123123123123'
INSERT INTO a (k, bigintval) VALUES (0, fromJson('5'));
| done
SELECT bigintval, toJson(bigintval) FROM a WHERE k = 0;
| bigintval bigint, system.tojson(bigintval) text
| : 5, '5'
INSERT INTO a (k, bigintval) VALUES (0, fromJson('"xyz"'));
| ! 1400 org.apache.cassandra.serializers.MarshalException: Unable to make long from 'xyz'
@ ! 1400 Unable to make long from 'xyz'
SELECT bigintval, toJson(bigintval) FROM a WHERE k = 0;
| bigintval bigint, system.tojson(bigintval) text
| : 5, '5'
INSERT INTO a (k, bigintval) VALUES (0, fromJson('123.456'));
| ! 1400 org.apache.cassandra.serializers.MarshalException: Expected a bigint value, but got a Double: 123.456
@ ! 1400 Expected a bigint value, but got a Double: 123.456
SELECT bigintval, toJson(bigintval) FROM a WHERE k = 0;
| bigintval bigint, system.tojson(bigintval) text
| : 5, '5'
INSERT INTO a (k, bigintval) VALUES (0, fromJson('"123.456"'));
| ! 1400 org.apache.cassandra.serializers.MarshalException: Unable to make long from '123.456'
@ ! 1400 Unable to make long from '123.456'
SELECT bigintval, toJson(bigintval) FROM a WHERE k = 0;
| bigintval bigint, system.tojson(bigintval) text
| : 5, '5'
INSERT INTO a (k, bigintval) VALUES (0, fromJson('true'));
| ! 1400 org.apache.cassandra.serializers.MarshalException: Expected a bigint value, but got a Boolean: true
@ ! 1400 Expected a bigint value, but got a Boolean: true
SELECT bigintval, toJson(bigintval) FROM a WHERE k = 0;
| bigintval bigint, system.tojson(bigintval) text
| : 5, '5'
INSERT INTO a (k, bigintval) VALUES (0, fromJson('99999999999999999999'));
| ! 1400 org.apache.cassandra.serializers.MarshalException: Expected a bigint value, but got a BigInteger: 99999999999999999999
@ ! 1400 Expected a bigint value, but got a BigInteger: 99999999999999999999
SELECT bigintval, toJson(bigintval) FROM a WHERE k = 0;
| bigintval bigint, system.tojson(bigintval) text
| : 5, '5'
INSERT INTO a (k, bigintval) VALUES (0, fromJson('null'));
| done
SELECT bigintval, toJson(bigintval) FROM a WHERE k = 0;
| bigintval bigint, system.tojson(bigintval) text
| : null, 'null'
INSERT INTO a (k, bigintval) VALUES (0, fromJson('""'));
| done
SELECT bigintval, toJson(bigintval) FROM a WHERE k = 0;
| bigintval bigint, system.tojson(bigintval) text
| : <empty>, 'null'
INSERT INTO a (k, bigintval) VALUES (0, fromJson('-5'));
| done
SELECT bigintval, toJson(bigintval) FROM a WHERE k = 0;
| bigintval bigint, system.tojson(bigintval) text
| : -5, '-5'
INSERT INTO a (k, bigintval) VALUES (0, fromJson('[1]'));
| ! 1400 org.apache.cassandra.serializers.MarshalException: Expected a bigint value, but got a ArrayList: [1]
@ ! 1400 Expected a bigint value, but got a ArrayList: [1]
SELECT bigintval, toJson(bigintval) FROM a WHERE k = 0;
| bigintval bigint, system.tojson(bigintval) text
| : -5, '-5'
INSERT INTO a (k, blobval) VALUES (0, fromJson('"0x00000001"'));
| done
SELECT blobval, toJson(blobval) FROM a WHERE k = 0;
| blobval blob, system.tojson(blobval) text
| : 0x00000001, '"0x00000001"'
INSERT INTO a (k, blobval) VALUES (0, fromJson('"0xCAfe"'));
| done
SELECT blobval, toJson(blobval) FROM a WHERE k = 0;
| blobval blob, system.tojson(blobval) text
| : 0xcafe, '"0xcafe"'
INSERT INTO a (k, blobval) VALUES (0, fromJson('"xyzz"'));
| ! 1400 org.apache.cassandra.serializers.MarshalException: Value 'xyzz' is not a valid blob representation: String representation of blob is missing 0x prefix: xyzz
@ ! 1400 Value 'xyzz' is not a valid blob representation: String representation of blob is missing 0x prefix: xyzz
SELECT blobval, toJson(blobval) FROM a WHERE k = 0;
| blobval blob, system.tojson(blobval) text
| : 0xcafe, '"0xcafe"'
INSERT INTO a (k, blobval) VALUES (0, fromJson('"abc"'));
| ! 1400 org.apache.cassandra.serializers.MarshalException: Value 'abc' is not a valid blob representation: String representation of blob is missing 0x prefix: abc
@ ! 1400 Value 'abc' is not a valid blob representation: String representation of blob is missing 0x prefix: abc
SELECT blobval, toJson(blobval) FROM a WHERE k = 0;
| blobval blob, system.tojson(blobval) text
| : 0xcafe, '"0xcafe"'
INSERT INTO a (k, blobval) VALUES (0, fromJson('123'));
| ! 1400 org.apache.cassandra.serializers.MarshalException: Value '123' is not a valid blob representation: class java.lang.Integer cannot be cast to class java.lang.String (java.lang.Integer and java.lang.String are in module java.base of loader 'bootstrap')
@ ! 1400 Value '123' is not a valid blob representation: it is not a string
SELECT blobval, toJson(blobval) FROM a WHERE k = 0;
| blobval blob, system.tojson(blobval) text
| : 0xcafe, '"0xcafe"'
INSERT INTO a (k, blobval) VALUES (0, fromJson('"0x"'));
| done
SELECT blobval, toJson(blobval) FROM a WHERE k = 0;
| blobval blob, system.tojson(blobval) text
| : 0x, '"0x"'
INSERT INTO a (k, blobval) VALUES (0, fromJson('"0x1"'));
| ! 1400 org.apache.cassandra.serializers.MarshalException: Value '0x1' is not a valid blob representation: cannot parse '1' as hex bytes
@ ! 1400 Value '0x1' is not a valid blob representation: cannot parse '1' as hex bytes
SELECT blobval, toJson(blobval) FROM a WHERE k = 0;
| blobval blob, system.tojson(blobval) text
| : 0x, '"0x"'
INSERT INTO a (k, blobval) VALUES (0, fromJson('"0xzz"'));
| ! 1400 org.apache.cassandra.serializers.MarshalException: Value '0xzz' is not a valid blob representation: cannot parse 'zz' as hex bytes
@ ! 1400 Value '0xzz' is not a valid blob representation: cannot parse 'zz' as hex bytes
SELECT blobval, toJson(blobval) FROM a WHERE k = 0;
| blobval blob, system.tojson(blobval) text
| : 0x, '"0x"'
INSERT INTO a (k, blobval) VALUES (0, fromJson('null'));
| done
SELECT blobval, toJson(blobval) FROM a WHERE k = 0;
| blobval blob, system.tojson(blobval) text
| : null, 'null'
INSERT INTO a (k, blobval) VALUES (0, fromJson('""'));
| ! 1400 org.apache.cassandra.serializers.MarshalException: Value '' is not a valid blob representation: String representation of blob is missing 0x prefix: 
@ ! 1400 Value '' is not a valid blob representation: String representation of blob is missing 0x prefix: 
SELECT blobval, toJson(blobval) FROM a WHERE k = 0;
| blobval blob, system.tojson(blobval) text
| : null, 'null'
INSERT INTO a (k, booleanval) VALUES (0, fromJson('true'));
| done
SELECT booleanval, toJson(booleanval) FROM a WHERE k = 0;
| booleanval boolean, system.tojson(booleanval) text
| : true, 'true'
INSERT INTO a (k, booleanval) VALUES (0, fromJson('false'));
| done
SELECT booleanval, toJson(booleanval) FROM a WHERE k = 0;
| booleanval boolean, system.tojson(booleanval) text
| : false, 'false'
INSERT INTO a (k, booleanval) VALUES (0, fromJson('"false"'));
| done
SELECT booleanval, toJson(booleanval) FROM a WHERE k = 0;
| booleanval boolean, system.tojson(booleanval) text
| : false, 'false'
INSERT INTO a (k, booleanval) VALUES (0, fromJson('"TRUE"'));
| done
SELECT booleanval, toJson(booleanval) FROM a WHERE k = 0;
| booleanval boolean, system.tojson(booleanval) text
| : true, 'true'
INSERT INTO a (k, booleanval) VALUES (0, fromJson('"abc"'));
| ! 1400 org.apache.cassandra.serializers.MarshalException: Unable to make boolean from 'abc'
@ ! 1400 Unable to make boolean from 'abc'
SELECT booleanval, toJson(booleanval) FROM a WHERE k = 0;
| booleanval boolean, system.tojson(booleanval) text
| : true, 'true'
INSERT INTO a (k, booleanval) VALUES (0, fromJson('123'));
| ! 1400 org.apache.cassandra.serializers.MarshalException: Expected a boolean value, but got a Integer: 123
@ ! 1400 Expected a boolean value, but got a Integer: 123
SELECT booleanval, toJson(booleanval) FROM a WHERE k = 0;
| booleanval boolean, system.tojson(booleanval) text
| : true, 'true'
INSERT INTO a (k, booleanval) VALUES (0, fromJson('""'));
| done
SELECT booleanval, toJson(booleanval) FROM a WHERE k = 0;
| booleanval boolean, system.tojson(booleanval) text
| : false, 'false'
INSERT INTO a (k, booleanval) VALUES (0, fromJson('null'));
| done
SELECT booleanval, toJson(booleanval) FROM a WHERE k = 0;
| booleanval boolean, system.tojson(booleanval) text
| : null, 'null'
INSERT INTO a (k, booleanval) VALUES (0, fromJson('1'));
| ! 1400 org.apache.cassandra.serializers.MarshalException: Expected a boolean value, but got a Integer: 1
@ ! 1400 Expected a boolean value, but got a Integer: 1
SELECT booleanval, toJson(booleanval) FROM a WHERE k = 0;
| booleanval boolean, system.tojson(booleanval) text
| : null, 'null'
INSERT INTO a (k, dateval) VALUES (0, fromJson('"1987-03-23"'));
| done
SELECT dateval, toJson(dateval) FROM a WHERE k = 0;
| dateval date, system.tojson(dateval) text
| : '1987-03-23', '"1987-03-23"'
INSERT INTO a (k, dateval) VALUES (0, fromJson('"xyz"'));
| ! 1400 org.apache.cassandra.serializers.MarshalException: Unable to coerce 'xyz' to a formatted date (long)
@ ! 1400 Unable to coerce 'xyz' to a formatted date (long)
SELECT dateval, toJson(dateval) FROM a WHERE k = 0;
| dateval date, system.tojson(dateval) text
| : '1987-03-23', '"1987-03-23"'
INSERT INTO a (k, dateval) VALUES (0, fromJson('123'));
| ! 1400 org.apache.cassandra.serializers.MarshalException: Expected a string representation of a date value, but got a Integer: 123
@ ! 1400 Expected a string representation of a date value, but got a Integer: 123
SELECT dateval, toJson(dateval) FROM a WHERE k = 0;
| dateval date, system.tojson(dateval) text
| : '1987-03-23', '"1987-03-23"'
INSERT INTO a (k, dateval) VALUES (0, fromJson('"123"'));
| done
SELECT dateval, toJson(dateval) FROM a WHERE k = 0;
| dateval date, system.tojson(dateval) text
| : '-5877641-10-24', '"-5877641-10-24"'
INSERT INTO a (k, dateval) VALUES (0, fromJson('"2147483648"'));
| done
SELECT dateval, toJson(dateval) FROM a WHERE k = 0;
| dateval date, system.tojson(dateval) text
| : '1970-01-01', '"1970-01-01"'
INSERT INTO a (k, dateval) VALUES (0, fromJson('null'));
| done
SELECT dateval, toJson(dateval) FROM a WHERE k = 0;
| dateval date, system.tojson(dateval) text
| : null, 'null'
INSERT INTO a (k, dateval) VALUES (0, fromJson('""'));
| ! 1400 org.apache.cassandra.serializers.MarshalException: Unable to coerce '' to a formatted date (long)
@ ! 1400 Unable to coerce '' to a formatted date (long)
SELECT dateval, toJson(dateval) FROM a WHERE k = 0;
| dateval date, system.tojson(dateval) text
| : null, 'null'
INSERT INTO a (k, decimalval) VALUES (0, fromJson('123123.123123'));
| done
SELECT decimalval, toJson(decimalval) FROM a WHERE k = 0;
| decimalval decimal, system.tojson(decimalval) text
| : 123123.123123, '123123.123123'
INSERT INTO a (k, decimalval) VALUES (0, fromJson('123123'));
| done
SELECT decimalval, toJson(decimalval) FROM a WHERE k = 0;
| decimalval decimal, system.tojson(decimalval) text
| : 123123, '123123'
INSERT INTO a (k, decimalval) VALUES (0, fromJson('"123123.123123"'));
| done
SELECT decimalval, toJson(decimalval) FROM a WHERE k = 0;
| decimalval decimal, system.tojson(decimalval) text
| : 123123.123123, '123123.123123'
INSERT INTO a (k, decimalval) VALUES (0, fromJson('"-1.23E-12"'));
| done
SELECT decimalval, toJson(decimalval) FROM a WHERE k = 0;
| decimalval decimal, system.tojson(decimalval) text
| : -1.23E-12, '-1.23E-12'
INSERT INTO a (k, decimalval) VALUES (0, fromJson('"xyz"'));
| ! 1400 org.apache.cassandra.serializers.MarshalException: Value 'xyz' is not a valid representation of a decimal value
@ ! 1400 Value 'xyz' is not a valid representation of a decimal value
SELECT decimalval, toJson(decimalval) FROM a WHERE k = 0;
| decimalval decimal, system.tojson(decimalval) text
| : -1.23E-12, '-1.23E-12'
INSERT INTO a (k, decimalval) VALUES (0, fromJson('true'));
| ! 1400 org.apache.cassandra.serializers.MarshalException: Value 'true' is not a valid representation of a decimal value
@ ! 1400 Value 'true' is not a valid representation of a decimal value
SELECT decimalval, toJson(decimalval) FROM a WHERE k = 0;
| decimalval decimal, system.tojson(decimalval) text
| : -1.23E-12, '-1.23E-12'
INSERT INTO a (k, decimalval) VALUES (0, fromJson('1.10'));
| done
SELECT decimalval, toJson(decimalval) FROM a WHERE k = 0;
| decimalval decimal, system.tojson(decimalval) text
| : 1.1, '1.1'
INSERT INTO a (k, decimalval) VALUES (0, fromJson('"1.10"'));
| done
SELECT decimalval, toJson(decimalval) FROM a WHERE k = 0;
| decimalval decimal, system.tojson(decimalval) text
| : 1.10, '1.10'
INSERT INTO a (k, decimalval) VALUES (0, fromJson('1e3'));
| done
SELECT decimalval, toJson(decimalval) FROM a WHERE k = 0;
| decimalval decimal, system.tojson(decimalval) text
| : 1000.0, '1000.0'
INSERT INTO a (k, decimalval) VALUES (0, fromJson('12345678901234567890.1234567890'));
| done
SELECT decimalval, toJson(decimalval) FROM a WHERE k = 0;
| decimalval decimal, system.tojson(decimalval) text
| : 1.2345678901234567E+19, '1.2345678901234567E+19'
@ decimalval decimal, system.tojson(decimalval) text
@ : 12345678901234567890.1234567890, '12345678901234567890.1234567890'
INSERT INTO a (k, decimalval) VALUES (0, fromJson('null'));
| done
SELECT decimalval, toJson(decimalval) FROM a WHERE k = 0;
| decimalval decimal, system.tojson(decimalval) text
| : null, 'null'
INSERT INTO a (k, decimalval) VALUES (0, fromJson('""'));
| done
SELECT decimalval, toJson(decimalval) FROM a WHERE k = 0;
| decimalval decimal, system.tojson(decimalval) text
| : <empty>, 'null'
INSERT INTO a (k, decimalval) VALUES (0, fromJson('123456789012345678901234567890'));
| done
SELECT decimalval, toJson(decimalval) FROM a WHERE k = 0;
| decimalval decimal, system.tojson(decimalval) text
| : 123456789012345678901234567890, '123456789012345678901234567890'
INSERT INTO a (k, doubleval) VALUES (0, fromJson('123123.123123'));
| done
SELECT doubleval, toJson(doubleval) FROM a WHERE k = 0;
| doubleval double, system.tojson(doubleval) text
| : 123123.123123, '123123.123123'
INSERT INTO a (k, doubleval) VALUES (0, fromJson('123123'));
| done
SELECT doubleval, toJson(doubleval) FROM a WHERE k = 0;
| doubleval double, system.tojson(doubleval) text
| : 123123.0, '123123.0'
INSERT INTO a (k, doubleval) VALUES (0, fromJson('"123"'));
| done
SELECT doubleval, toJson(doubleval) FROM a WHERE k = 0;
| doubleval double, system.tojson(doubleval) text
| : 123.0, '123.0'
INSERT INTO a (k, doubleval) VALUES (0, fromJson('"xyz"'));
| ! 1400 org.apache.cassandra.serializers.MarshalException: Unable to make double from 'xyz'
@ ! 1400 Unable to make double from 'xyz'
SELECT doubleval, toJson(doubleval) FROM a WHERE k = 0;
| doubleval double, system.tojson(doubleval) text
| : 123.0, '123.0'
INSERT INTO a (k, doubleval) VALUES (0, fromJson('true'));
| ! 1400 org.apache.cassandra.serializers.MarshalException: Expected a double value, but got a Boolean: true
@ ! 1400 Expected a double value, but got a Boolean: true
SELECT doubleval, toJson(doubleval) FROM a WHERE k = 0;
| doubleval double, system.tojson(doubleval) text
| : 123.0, '123.0'
INSERT INTO a (k, doubleval) VALUES (0, fromJson('1e400'));
| done
@ ! 1400 Unable to make double from '1e400': it is beyond 1.7976931348623157E308
SELECT doubleval, toJson(doubleval) FROM a WHERE k = 0;
| doubleval double, system.tojson(doubleval) text
| : Infinity, 'null'
@ doubleval double, system.tojson(doubleval) text
@ : 123.0, '123.0'
INSERT INTO a (k, doubleval) VALUES (0, fromJson('"NaN"'));
| done
SELECT doubleval, toJson(doubleval) FROM a WHERE k = 0;
| doubleval double, system.tojson(doubleval) text
| : NaN, 'null'
INSERT INTO a (k, doubleval) VALUES (0, fromJson('"Infinity"'));
| done
SELECT doubleval, toJson(doubleval) FROM a WHERE k = 0;
| doubleval double, system.tojson(doubleval) text
| : Infinity, 'null'
INSERT INTO a (k, doubleval) VALUES (0, fromJson('"-infinity"'));
| ! 1400 org.apache.cassandra.serializers.MarshalException: Unable to make double from '-infinity'
@ ! 1400 Unable to make double from '-infinity'
SELECT doubleval, toJson(doubleval) FROM a WHERE k = 0;
| doubleval double, system.tojson(doubleval) text
| : Infinity, 'null'
INSERT INTO a (k, doubleval) VALUES (0, fromJson('null'));
| done
SELECT doubleval, toJson(doubleval) FROM a WHERE k = 0;
| doubleval double, system.tojson(doubleval) text
| : null, 'null'
INSERT INTO a (k, doubleval) VALUES (0, fromJson('""'));
| done
SELECT doubleval, toJson(doubleval) FROM a WHERE k = 0;
| doubleval double, system.tojson(doubleval) text
| : <empty>, 'null'
INSERT INTO a (k, doubleval) VALUES (0, fromJson('0.1'));
| done
SELECT doubleval, toJson(doubleval) FROM a WHERE k = 0;
| doubleval double, system.tojson(doubleval) text
| : 0.1, '0.1'
INSERT INTO a (k, doubleval) VALUES (0, fromJson('-0.0'));
| done
SELECT doubleval, toJson(doubleval) FROM a WHERE k = 0;
| doubleval double, system.tojson(doubleval) text
| : -0.0, '-0.0'
INSERT INTO a (k, floatval) VALUES (0, fromJson('123123.123123'));
| done
SELECT floatval, toJson(floatval) FROM a WHERE k = 0;
| floatval float, system.tojson(floatval) text
| : 123123.125, '123123.125'
INSERT INTO a (k, floatval) VALUES (0, fromJson('123123'));
| done
SELECT floatval, toJson(floatval) FROM a WHERE k = 0;
| floatval float, system.tojson(floatval) text
| : 123123.0, '123123.0'
INSERT INTO a (k, floatval) VALUES (0, fromJson('"3.4"'));
| done
SELECT floatval, toJson(floatval) FROM a WHERE k = 0;
| floatval float, system.tojson(floatval) text
| : 3.4, '3.4'
INSERT INTO a (k, floatval) VALUES (0, fromJson('"xyz"'));
| ! 1400 org.apache.cassandra.serializers.MarshalException: Unable to make float from 'xyz'
@ ! 1400 Unable to make float from 'xyz'
SELECT floatval, toJson(floatval) FROM a WHERE k = 0;
| floatval float, system.tojson(floatval) text
| : 3.4, '3.4'
INSERT INTO a (k, floatval) VALUES (0, fromJson('true'));
| ! 1400 org.apache.cassandra.serializers.MarshalException: Expected a float value, but got a Boolean: true
@ ! 1400 Expected a float value, but got a Boolean: true
SELECT floatval, toJson(floatval) FROM a WHERE k = 0;
| floatval float, system.tojson(floatval) text
| : 3.4, '3.4'
INSERT INTO a (k, floatval) VALUES (0, fromJson('1e39'));
| done
@ ! 1400 Unable to make float from '1.0E39': it is beyond 3.4028235E38
SELECT floatval, toJson(floatval) FROM a WHERE k = 0;
| floatval float, system.tojson(floatval) text
| : Infinity, 'null'
@ floatval float, system.tojson(floatval) text
@ : 3.4, '3.4'
INSERT INTO a (k, floatval) VALUES (0, fromJson('null'));
| done
SELECT floatval, toJson(floatval) FROM a WHERE k = 0;
| floatval float, system.tojson(floatval) text
| : null, 'null'
INSERT INTO a (k, floatval) VALUES (0, fromJson('0.1'));
| done
SELECT floatval, toJson(floatval) FROM a WHERE k = 0;
| floatval float, system.tojson(floatval) text
| : 0.1, '0.1'
INSERT INTO a (k, floatval) VALUES (0, fromJson('16777217'));
| done
SELECT floatval, toJson(floatval) FROM a WHERE k = 0;
| floatval float, system.tojson(floatval) text
| : 1.6777216E7, '1.6777216E7'
INSERT INTO a (k, inetval) VALUES (0, fromJson('"127.0.0.1"'));
| done
SELECT inetval, toJson(inetval) FROM a WHERE k = 0;
| inetval inet, system.tojson(inetval) text
| : '127.0.0.1', '"127.0.0.1"'
INSERT INTO a (k, inetval) VALUES (0, fromJson('"::1"'));
| done
SELECT inetval, toJson(inetval) FROM a WHERE k = 0;
| inetval inet, system.tojson(inetval) text
| : '0:0:0:0:0:0:0:1', '"0:0:0:0:0:0:0:1"'
INSERT INTO a (k, inetval) VALUES (0, fromJson('"xyz"'));
| ! 1400 org.apache.cassandra.serializers.MarshalException: Unable to make inet address from 'xyz'
@ ! 1400 Unable to make inet address from 'xyz'
SELECT inetval, toJson(inetval) FROM a WHERE k = 0;
| inetval inet, system.tojson(inetval) text
| : '0:0:0:0:0:0:0:1', '"0:0:0:0:0:0:0:1"'
INSERT INTO a (k, inetval) VALUES (0, fromJson('123'));
| ! 1400 org.apache.cassandra.serializers.MarshalException: Expected a string representation of an inet value, but got a Integer: 123
@ ! 1400 Expected a string representation of an inet value, but got a Integer: 123
SELECT inetval, toJson(inetval) FROM a WHERE k = 0;
| inetval inet, system.tojson(inetval) text
| : '0:0:0:0:0:0:0:1', '"0:0:0:0:0:0:0:1"'
INSERT INTO a (k, inetval) VALUES (0, fromJson('null'));
| done
SELECT inetval, toJson(inetval) FROM a WHERE k = 0;
| inetval inet, system.tojson(inetval) text
| : null, 'null'
INSERT INTO a (k, inetval) VALUES (0, fromJson('""'));
| done
SELECT inetval, toJson(inetval) FROM a WHERE k = 0;
| inetval inet, system.tojson(inetval) text
| : <empty>, 'null'
INSERT INTO a (k, intval) VALUES (0, fromJson('123123'));
| done
SELECT intval, toJson(intval) FROM a WHERE k = 0;
| intval int, system.tojson(intval) text
| : 123123, '123123'
INSERT INTO a (k, intval) VALUES (0, fromJson('-5'));
| done
SELECT intval, toJson(intval) FROM a WHERE k = 0;
| intval int, system.tojson(intval) text
| : -5, '-5'
INSERT INTO a (k, intval) VALUES (0, fromJson('"5"'));
| done
SELECT intval, toJson(intval) FROM a WHERE k = 0;
| intval int, system.tojson(intval) text
| : 5, '5'
INSERT INTO a (k, intval) VALUES (0, fromJson('"xyz"'));
| ! 1400 org.apache.cassandra.serializers.MarshalException: Unable to make int from 'xyz'
@ ! 1400 Unable to make int from 'xyz'
SELECT intval, toJson(intval) FROM a WHERE k = 0;
| intval int, system.tojson(intval) text
| : 5, '5'
INSERT INTO a (k, intval) VALUES (0, fromJson('2147483648'));
| ! 1400 org.apache.cassandra.serializers.MarshalException: Expected an int value, but got a Long: 2147483648
@ ! 1400 Expected an int value, but got a Long: 2147483648
SELECT intval, toJson(intval) FROM a WHERE k = 0;
| intval int, system.tojson(intval) text
| : 5, '5'
INSERT INTO a (k, intval) VALUES (0, fromJson('2234567890'));
| ! 1400 org.apache.cassandra.serializers.MarshalException: Expected an int value, but got a Long: 2234567890
@ ! 1400 Expected an int value, but got a Long: 2234567890
SELECT intval, toJson(intval) FROM a WHERE k = 0;
| intval int, system.tojson(intval) text
| : 5, '5'
INSERT INTO a (k, intval) VALUES (0, fromJson('123.456'));
| ! 1400 org.apache.cassandra.serializers.MarshalException: Expected an int value, but got a Double: 123.456
@ ! 1400 Expected an int value, but got a Double: 123.456
SELECT intval, toJson(intval) FROM a WHERE k = 0;
| intval int, system.tojson(intval) text
| : 5, '5'
INSERT INTO a (k, intval) VALUES (0, fromJson('true'));
| ! 1400 org.apache.cassandra.serializers.MarshalException: Expected an int value, but got a Boolean: true
@ ! 1400 Expected an int value, but got a Boolean: true
SELECT intval, toJson(intval) FROM a WHERE k = 0;
| intval int, system.tojson(intval) text
| : 5, '5'
INSERT INTO a (k, intval) VALUES (0, fromJson('null'));
| done
SELECT intval, toJson(intval) FROM a WHERE k = 0;
| intval int, system.tojson(intval) text
| : null, 'null'
INSERT INTO a (k, intval) VALUES (0, fromJson('""'));
| done
SELECT intval, toJson(intval) FROM a WHERE k = 0;
| intval int, system.tojson(intval) text
| : <empty>, 'null'
INSERT INTO a (k, intval) VALUES (0, fromJson('"  5"'));
| ! 1400 org.apache.cassandra.serializers.MarshalException: Unable to make int from '  5'
@ ! 1400 Unable to make int from '  5'
SELECT intval, toJson(intval) FROM a WHERE k = 0;
| intval int, system.tojson(intval) text
| : <empty>, 'null'
INSERT INTO a (k, intval) VALUES (0, fromJson('05'));
| ! 1400 execution of 'system.fromjson[text]' failed: Could not decode JSON string '05': com.fasterxml.jackson.core.JsonParseException: Invalid numeric value: Leading zeroes not allowed\n at [Source: REDACTED (`StreamReadFeature.INCLUDE_SOURCE_IN_LOCATION` disabled); line: 1, column: 2]
@ ! 1400 execution of 'system.fromjson[text]' failed: Could not decode JSON string '05': not valid JSON: syntax error near character 2
SELECT intval, toJson(intval) FROM a WHERE k = 0;
| intval int, system.tojson(intval) text
| : <empty>, 'null'
INSERT INTO a (k, intval) VALUES (0, fromJson('+5'));
| ! 1400 execution of 'system.fromjson[text]' failed: Could not decode JSON string '+5': com.fasterxml.jackson.core.JsonParseException: Unexpected character ('+' (code 43)) in numeric value: JSON spec does not allow numbers to have plus signs: enable `JsonReadFeature.ALLOW_LEADING_PLUS_SIGN_FOR_NUMBERS` to allow\n at [Source: REDACTED (`StreamReadFeature.INCLUDE_SOURCE_IN_LOCATION` disabled); line: 1, column: 2]
@ ! 1400 execution of 'system.fromjson[text]' failed: Could not decode JSON string '+5': not valid JSON: syntax error near character 2
SELECT intval, toJson(intval) FROM a WHERE k = 0;
| intval int, system.tojson(intval) text
| : <empty>, 'null'
INSERT INTO a (k, intval) VALUES (0, fromJson('5 6'));
| done
@ ! 1400 execution of 'system.fromjson[text]' failed: Could not decode JSON string '5 6': not valid JSON: expected nothing more at character 3
SELECT intval, toJson(intval) FROM a WHERE k = 0;
| intval int, system.tojson(intval) text
| : 5, '5'
@ intval int, system.tojson(intval) text
@ : <empty>, 'null'
INSERT INTO a (k, intval) VALUES (0, fromJson('5abc'));
| ! 1400 execution of 'system.fromjson[text]' failed: Could not decode JSON string '5abc': com.fasterxml.jackson.core.JsonParseException: Unexpected character ('a' (code 97)): Expected space separating root-level values\n at [Source: REDACTED (`StreamReadFeature.INCLUDE_SOURCE_IN_LOCATION` disabled); line: 1, column: 2]
@ ! 1400 execution of 'system.fromjson[text]' failed: Could not decode JSON string '5abc': not valid JSON: syntax error near character 2
SELECT intval, toJson(intval) FROM a WHERE k = 0;
| intval int, system.tojson(intval) text
| : 5, '5'
@ intval int, system.tojson(intval) text
@ : <empty>, 'null'
INSERT INTO a (k, smallintval) VALUES (0, fromJson('32767'));
| done
SELECT smallintval, toJson(smallintval) FROM a WHERE k = 0;
| smallintval smallint, system.tojson(smallintval) text
| : 32767, '32767'
INSERT INTO a (k, smallintval) VALUES (0, fromJson('"-32768"'));
| done
SELECT smallintval, toJson(smallintval) FROM a WHERE k = 0;
| smallintval smallint, system.tojson(smallintval) text
| : -32768, '-32768'
INSERT INTO a (k, smallintval) VALUES (0, fromJson('32768'));
| ! 1400 org.apache.cassandra.serializers.MarshalException: Unable to make short from '32768'
@ ! 1400 Unable to make short from '32768'
SELECT smallintval, toJson(smallintval) FROM a WHERE k = 0;
| smallintval smallint, system.tojson(smallintval) text
| : -32768, '-32768'
INSERT INTO a (k, smallintval) VALUES (0, fromJson('2147483648'));
| ! 1400 org.apache.cassandra.serializers.MarshalException: Unable to make short from '2147483648'
@ ! 1400 Unable to make short from '2147483648'
SELECT smallintval, toJson(smallintval) FROM a WHERE k = 0;
| smallintval smallint, system.tojson(smallintval) text
| : -32768, '-32768'
INSERT INTO a (k, smallintval) VALUES (0, fromJson('123.456'));
| ! 1400 org.apache.cassandra.serializers.MarshalException: Unable to make short from '123.456'
@ ! 1400 Unable to make short from '123.456'
SELECT smallintval, toJson(smallintval) FROM a WHERE k = 0;
| smallintval smallint, system.tojson(smallintval) text
| : -32768, '-32768'
INSERT INTO a (k, smallintval) VALUES (0, fromJson('"xyz"'));
| ! 1400 org.apache.cassandra.serializers.MarshalException: Unable to make short from 'xyz'
@ ! 1400 Unable to make short from 'xyz'
SELECT smallintval, toJson(smallintval) FROM a WHERE k = 0;
| smallintval smallint, system.tojson(smallintval) text
| : -32768, '-32768'
INSERT INTO a (k, smallintval) VALUES (0, fromJson('true'));
| ! 1400 org.apache.cassandra.serializers.MarshalException: Expected a short value, but got a Boolean: true
@ ! 1400 Expected a short value, but got a Boolean: true
SELECT smallintval, toJson(smallintval) FROM a WHERE k = 0;
| smallintval smallint, system.tojson(smallintval) text
| : -32768, '-32768'
INSERT INTO a (k, smallintval) VALUES (0, fromJson('null'));
| done
SELECT smallintval, toJson(smallintval) FROM a WHERE k = 0;
| smallintval smallint, system.tojson(smallintval) text
| : null, 'null'
INSERT INTO a (k, smallintval) VALUES (0, fromJson('1.0'));
| ! 1400 org.apache.cassandra.serializers.MarshalException: Unable to make short from '1.0'
@ ! 1400 Unable to make short from '1.0'
SELECT smallintval, toJson(smallintval) FROM a WHERE k = 0;
| smallintval smallint, system.tojson(smallintval) text
| : null, 'null'
INSERT INTO a (k, textval) VALUES (0, fromJson('"some \" text"'));
| done
SELECT textval, toJson(textval) FROM a WHERE k = 0;
| textval text, system.tojson(textval) text
| : 'some " text', '"some \" text"'
INSERT INTO a (k, textval) VALUES (0, fromJson('"\u2013"'));
| done
SELECT textval, toJson(textval) FROM a WHERE k = 0;
| textval text, system.tojson(textval) text
| : '–', '"–"'
INSERT INTO a (k, textval) VALUES (0, fromJson('"\ud83d\ude00"'));
| done
SELECT textval, toJson(textval) FROM a WHERE k = 0;
| textval text, system.tojson(textval) text
| : '😀', '"😀"'
INSERT INTO a (k, textval) VALUES (0, fromJson('"é"'));
| done
SELECT textval, toJson(textval) FROM a WHERE k = 0;
| textval text, system.tojson(textval) text
| : 'é', '"é"'
INSERT INTO a (k, textval) VALUES (0, fromJson('123'));
| ! 1400 org.apache.cassandra.serializers.MarshalException: Expected a UTF-8 string, but got a Integer: 123
@ ! 1400 Expected a UTF-8 string, but got a Integer: 123
SELECT textval, toJson(textval) FROM a WHERE k = 0;
| textval text, system.tojson(textval) text
| : 'é', '"é"'
INSERT INTO a (k, textval) VALUES (0, fromJson('null'));
| done
SELECT textval, toJson(textval) FROM a WHERE k = 0;
| textval text, system.tojson(textval) text
| : null, 'null'
INSERT INTO a (k, textval) VALUES (0, fromJson('""'));
| done
SELECT textval, toJson(textval) FROM a WHERE k = 0;
| textval text, system.tojson(textval) text
| : '', '""'
INSERT INTO a (k, textval) VALUES (0, fromJson('"a/b\/c"'));
| done
SELECT textval, toJson(textval) FROM a WHERE k = 0;
| textval text, system.tojson(textval) text
| : 'a/b/c', '"a/b/c"'
INSERT INTO a (k, textval) VALUES (0, fromJson('"\b\f\u001f\u007f"'));
| done
SELECT textval, toJson(textval) FROM a WHERE k = 0;
| textval text, system.tojson(textval) text
| : '', '"\b\f\u001F"'
INSERT INTO a (k, textval) VALUES (0, fromJson('"abc'));
| ! 1400 execution of 'system.fromjson[text]' failed: Could not decode JSON string '"abc': com.fasterxml.jackson.core.io.JsonEOFException: Unexpected end-of-input: was expecting closing quote for a string value\n at [Source: REDACTED (`StreamReadFeature.INCLUDE_SOURCE_IN_LOCATION` disabled); line: 1, column: 5]
@ ! 1400 execution of 'system.fromjson[text]' failed: Could not decode JSON string '"abc': not valid JSON: the text is incomplete
SELECT textval, toJson(textval) FROM a WHERE k = 0;
| textval text, system.tojson(textval) text
| : '', '"\b\f\u001F"'
INSERT INTO a (k, textval) VALUES (0, fromJson('''abc'''));
| ! 1400 execution of 'system.fromjson[text]' failed: Could not decode JSON string ''abc'': com.fasterxml.jackson.core.JsonParseException: Unexpected character (''' (code 39)): expected a valid value (JSON String, Number, Array, Object or token 'null', 'true' or 'false')\n at [Source: REDACTED (`StreamReadFeature.INCLUDE_SOURCE_IN_LOCATION` disabled); line: 1, column: 1]
@ ! 1400 execution of 'system.fromjson[text]' failed: Could not decode JSON string ''abc'': not valid JSON: syntax error near character 1
SELECT textval, toJson(textval) FROM a WHERE k = 0;
| textval text, system.tojson(textval) text
| : '', '"\b\f\u001F"'
INSERT INTO a (k, textval) VALUES (0, fromJson('true'));
| ! 1400 org.apache.cassandra.serializers.MarshalException: Expected a UTF-8 string, but got a Boolean: true
@ ! 1400 Expected a UTF-8 string, but got a Boolean: true
SELECT textval, toJson(textval) FROM a WHERE k = 0;
| textval text, system.tojson(textval) text
| : '', '"\b\f\u001F"'
INSERT INTO a (k, textval) VALUES (0, fromJson('{}'));
| ! 1400 org.apache.cassandra.serializers.MarshalException: Expected a UTF-8 string, but got a LinkedHashMap: {}
@ ! 1400 Expected a UTF-8 string, but got a LinkedHashMap: {}
SELECT textval, toJson(textval) FROM a WHERE k = 0;
| textval text, system.tojson(textval) text
| : '', '"\b\f\u001F"'
INSERT INTO a (k, timeval) VALUES (0, fromJson('"07:35:07.000111222"'));
| done
SELECT timeval, toJson(timeval) FROM a WHERE k = 0;
| timeval time, system.tojson(timeval) text
| : '07:35:07.000111222', '"07:35:07.000111222"'
INSERT INTO a (k, timeval) VALUES (0, fromJson('"xyz"'));
| ! 1400 org.apache.cassandra.serializers.MarshalException: (TimeType) Unable to coerce 'xyz' to a formatted time (long)
@ ! 1400 (TimeType) Unable to coerce 'xyz' to a formatted time (long)
SELECT timeval, toJson(timeval) FROM a WHERE k = 0;
| timeval time, system.tojson(timeval) text
| : '07:35:07.000111222', '"07:35:07.000111222"'
INSERT INTO a (k, timeval) VALUES (0, fromJson('123'));
| ! 1400 org.apache.cassandra.serializers.MarshalException: Expected a string representation of a time value, but got a Integer: 123
@ ! 1400 Expected a string representation of a time value, but got a Integer: 123
SELECT timeval, toJson(timeval) FROM a WHERE k = 0;
| timeval time, system.tojson(timeval) text
| : '07:35:07.000111222', '"07:35:07.000111222"'
INSERT INTO a (k, timeval) VALUES (0, fromJson('"123"'));
| done
SELECT timeval, toJson(timeval) FROM a WHERE k = 0;
| timeval time, system.tojson(timeval) text
| : '00:00:00.000000123', '"00:00:00.000000123"'
INSERT INTO a (k, timeval) VALUES (0, fromJson('null'));
| done
SELECT timeval, toJson(timeval) FROM a WHERE k = 0;
| timeval time, system.tojson(timeval) text
| : null, 'null'
INSERT INTO a (k, timeval) VALUES (0, fromJson('"25:00:00"'));
| ! 1400 org.apache.cassandra.serializers.MarshalException: (TimeType) Unable to coerce '25:00:00' to a formatted time (long)
@ ! 1400 (TimeType) Unable to coerce '25:00:00' to a formatted time (long)
SELECT timeval, toJson(timeval) FROM a WHERE k = 0;
| timeval time, system.tojson(timeval) text
| : null, 'null'
INSERT INTO a (k, timestampval) VALUES (0, fromJson('123123123123'));
| done
SELECT timestampval, toJson(timestampval) FROM a WHERE k = 0;
| timestampval timestamp, system.tojson(timestampval) text
| : '1973-11-26T00:52:03.123Z', '"1973-11-26 00:52:03.123Z"'
INSERT INTO a (k, timestampval) VALUES (0, fromJson('"2014-01-01"'));
| done
SELECT timestampval, toJson(timestampval) FROM a WHERE k = 0;
| timestampval timestamp, system.tojson(timestampval) text
| : '2014-01-01T00:00:00.000Z', '"2014-01-01 00:00:00.000Z"'
INSERT INTO a (k, timestampval) VALUES (0, fromJson('"2014-01-01 10:11:12.345+0200"'));
| done
SELECT timestampval, toJson(timestampval) FROM a WHERE k = 0;
| timestampval timestamp, system.tojson(timestampval) text
| : '2014-01-01T08:11:12.345Z', '"2014-01-01 08:11:12.345Z"'
INSERT INTO a (k, timestampval) VALUES (0, fromJson('123'));
| ! 1400 org.apache.cassandra.serializers.MarshalException: Expected a long or a datestring representation of a timestamp value, but got a Integer: 123
@ ! 1400 Expected a long or a datestring representation of a timestamp value, but got a Integer: 123
SELECT timestampval, toJson(timestampval) FROM a WHERE k = 0;
| timestampval timestamp, system.tojson(timestampval) text
| : '2014-01-01T08:11:12.345Z', '"2014-01-01 08:11:12.345Z"'
INSERT INTO a (k, timestampval) VALUES (0, fromJson('"xyz"'));
| ! 1400 org.apache.cassandra.serializers.MarshalException: Unable to parse a date/time from 'xyz'
@ ! 1400 Unable to parse a date/time from 'xyz'
SELECT timestampval, toJson(timestampval) FROM a WHERE k = 0;
| timestampval timestamp, system.tojson(timestampval) text
| : '2014-01-01T08:11:12.345Z', '"2014-01-01 08:11:12.345Z"'
INSERT INTO a (k, timestampval) VALUES (0, fromJson('2147483648'));
| done
SELECT timestampval, toJson(timestampval) FROM a WHERE k = 0;
| timestampval timestamp, system.tojson(timestampval) text
| : '1970-01-25T20:31:23.648Z', '"1970-01-25 20:31:23.648Z"'
INSERT INTO a (k, timestampval) VALUES (0, fromJson('null'));
| done
SELECT timestampval, toJson(timestampval) FROM a WHERE k = 0;
| timestampval timestamp, system.tojson(timestampval) text
| : null, 'null'
INSERT INTO a (k, timestampval) VALUES (0, fromJson('""'));
| done
SELECT timestampval, toJson(timestampval) FROM a WHERE k = 0;
| timestampval timestamp, system.tojson(timestampval) text
| : <empty>, 'null'
INSERT INTO a (k, timestampval) VALUES (0, fromJson('123.456'));
| ! 1400 org.apache.cassandra.serializers.MarshalException: Expected a long or a datestring representation of a timestamp value, but got a Double: 123.456
@ ! 1400 Expected a long or a datestring representation of a timestamp value, but got a Double: 123.456
SELECT timestampval, toJson(timestampval) FROM a WHERE k = 0;
| timestampval timestamp, system.tojson(timestampval) text
| : <empty>, 'null'
INSERT INTO a (k, timestampval) VALUES (0, fromJson('"123"'));
| done
SELECT timestampval, toJson(timestampval) FROM a WHERE k = 0;
| timestampval timestamp, system.tojson(timestampval) text
| : '1970-01-01T00:00:00.123Z', '"1970-01-01 00:00:00.123Z"'
INSERT INTO a (k, timestampval) VALUES (0, fromJson('-2147483649'));
| done
SELECT timestampval, toJson(timestampval) FROM a WHERE k = 0;
| timestampval timestamp, system.tojson(timestampval) text
| : '1969-12-07T03:28:36.351Z', '"1969-12-07 03:28:36.351Z"'
INSERT INTO a (k, timeuuidval) VALUES (0, fromJson('"6bddc89a-5644-11e4-97fc-56847afe9799"'));
| done
SELECT timeuuidval, toJson(timeuuidval) FROM a WHERE k = 0;
| timeuuidval timeuuid, system.tojson(timeuuidval) text
| : 6bddc89a-5644-11e4-97fc-56847afe9799, '"6bddc89a-5644-11e4-97fc-56847afe9799"'
INSERT INTO a (k, timeuuidval) VALUES (0, fromJson('"00000000-0000-0000-0000-000000000000"'));
| ! 1400 org.apache.cassandra.serializers.MarshalException: TimeUUID supports only version 1 UUIDs
@ ! 1400 TimeUUID supports only version 1 UUIDs
SELECT timeuuidval, toJson(timeuuidval) FROM a WHERE k = 0;
| timeuuidval timeuuid, system.tojson(timeuuidval) text
| : 6bddc89a-5644-11e4-97fc-56847afe9799, '"6bddc89a-5644-11e4-97fc-56847afe9799"'
INSERT INTO a (k, timeuuidval) VALUES (0, fromJson('"xyz"'));
| ! 1400 org.apache.cassandra.serializers.MarshalException: Unknown timeuuid representation: xyz
@ ! 1400 Unknown timeuuid representation: xyz
SELECT timeuuidval, toJson(timeuuidval) FROM a WHERE k = 0;
| timeuuidval timeuuid, system.tojson(timeuuidval) text
| : 6bddc89a-5644-11e4-97fc-56847afe9799, '"6bddc89a-5644-11e4-97fc-56847afe9799"'
INSERT INTO a (k, timeuuidval) VALUES (0, fromJson('123'));
| ! 1400 org.apache.cassandra.serializers.MarshalException: Expected a string representation of a timeuuid, but got a Integer: 123
@ ! 1400 Expected a string representation of a timeuuid, but got a Integer: 123
SELECT timeuuidval, toJson(timeuuidval) FROM a WHERE k = 0;
| timeuuidval timeuuid, system.tojson(timeuuidval) text
| : 6bddc89a-5644-11e4-97fc-56847afe9799, '"6bddc89a-5644-11e4-97fc-56847afe9799"'
INSERT INTO a (k, timeuuidval) VALUES (0, fromJson('null'));
| done
SELECT timeuuidval, toJson(timeuuidval) FROM a WHERE k = 0;
| timeuuidval timeuuid, system.tojson(timeuuidval) text
| : null, 'null'
INSERT INTO a (k, tinyintval) VALUES (0, fromJson('127'));
| done
SELECT tinyintval, toJson(tinyintval) FROM a WHERE k = 0;
| tinyintval tinyint, system.tojson(tinyintval) text
| : 127, '127'
INSERT INTO a (k, tinyintval) VALUES (0, fromJson('-128'));
| done
SELECT tinyintval, toJson(tinyintval) FROM a WHERE k = 0;
| tinyintval tinyint, system.tojson(tinyintval) text
| : -128, '-128'
INSERT INTO a (k, tinyintval) VALUES (0, fromJson('128'));
| ! 1400 org.apache.cassandra.serializers.MarshalException: Unable to make byte from '128'
@ ! 1400 Unable to make byte from '128'
SELECT tinyintval, toJson(tinyintval) FROM a WHERE k = 0;
| tinyintval tinyint, system.tojson(tinyintval) text
| : -128, '-128'
INSERT INTO a (k, tinyintval) VALUES (0, fromJson('"5"'));
| done
SELECT tinyintval, toJson(tinyintval) FROM a WHERE k = 0;
| tinyintval tinyint, system.tojson(tinyintval) text
| : 5, '5'
INSERT INTO a (k, tinyintval) VALUES (0, fromJson('123.456'));
| ! 1400 org.apache.cassandra.serializers.MarshalException: Unable to make byte from '123.456'
@ ! 1400 Unable to make byte from '123.456'
SELECT tinyintval, toJson(tinyintval) FROM a WHERE k = 0;
| tinyintval tinyint, system.tojson(tinyintval) text
| : 5, '5'
INSERT INTO a (k, tinyintval) VALUES (0, fromJson('"xyz"'));
| ! 1400 org.apache.cassandra.serializers.MarshalException: Unable to make byte from 'xyz'
@ ! 1400 Unable to make byte from 'xyz'
SELECT tinyintval, toJson(tinyintval) FROM a WHERE k = 0;
| tinyintval tinyint, system.tojson(tinyintval) text
| : 5, '5'
INSERT INTO a (k, tinyintval) VALUES (0, fromJson('true'));
| ! 1400 org.apache.cassandra.serializers.MarshalException: Expected a byte value, but got a Boolean: true
@ ! 1400 Expected a byte value, but got a Boolean: true
SELECT tinyintval, toJson(tinyintval) FROM a WHERE k = 0;
| tinyintval tinyint, system.tojson(tinyintval) text
| : 5, '5'
INSERT INTO a (k, tinyintval) VALUES (0, fromJson('null'));
| done
SELECT tinyintval, toJson(tinyintval) FROM a WHERE k = 0;
| tinyintval tinyint, system.tojson(tinyintval) text
| : null, 'null'
INSERT INTO a (k, uuidval) VALUES (0, fromJson('"6bddc89a-5644-11e4-97fc-56847afe9799"'));
| done
SELECT uuidval, toJson(uuidval) FROM a WHERE k = 0;
| uuidval uuid, system.tojson(uuidval) text
| : 6bddc89a-5644-11e4-97fc-56847afe9799, '"6bddc89a-5644-11e4-97fc-56847afe9799"'
INSERT INTO a (k, uuidval) VALUES (0, fromJson('"00000000-0000-0000-zzzz-000000000000"'));
| ! 1400 org.apache.cassandra.serializers.MarshalException: Unable to make UUID from '00000000-0000-0000-zzzz-000000000000'
@ ! 1400 Unable to make UUID from '00000000-0000-0000-zzzz-000000000000'
SELECT uuidval, toJson(uuidval) FROM a WHERE k = 0;
| uuidval uuid, system.tojson(uuidval) text
| : 6bddc89a-5644-11e4-97fc-56847afe9799, '"6bddc89a-5644-11e4-97fc-56847afe9799"'
INSERT INTO a (k, uuidval) VALUES (0, fromJson('123'));
| ! 1400 org.apache.cassandra.serializers.MarshalException: Expected a string representation of a uuid, but got a Integer: 123
@ ! 1400 Expected a string representation of a uuid, but got a Integer: 123
SELECT uuidval, toJson(uuidval) FROM a WHERE k = 0;
| uuidval uuid, system.tojson(uuidval) text
| : 6bddc89a-5644-11e4-97fc-56847afe9799, '"6bddc89a-5644-11e4-97fc-56847afe9799"'
INSERT INTO a (k, uuidval) VALUES (0, fromJson('null'));
| done
SELECT uuidval, toJson(uuidval) FROM a WHERE k = 0;
| uuidval uuid, system.tojson(uuidval) text
| : null, 'null'
INSERT INTO a (k, varintval) VALUES (0, fromJson('123123123123'));
| done
SELECT varintval, toJson(varintval) FROM a WHERE k = 0;
| varintval varint, system.tojson(varintval) text
| : 123123123123, '123123123123'
INSERT INTO a (k, varintval) VALUES (0, fromJson('"1234567890123456789012345678901234567890"'));
| done
SELECT varintval, toJson(varintval) FROM a WHERE k = 0;
| varintval varint, system.tojson(varintval) text
| : 1234567890123456789012345678901234567890, '1234567890123456789012345678901234567890'
INSERT INTO a (k, varintval) VALUES (0, fromJson('1234567890123456789012345678901234567890'));
| done
SELECT varintval, toJson(varintval) FROM a WHERE k = 0;
| varintval varint, system.tojson(varintval) text
| : 1234567890123456789012345678901234567890, '1234567890123456789012345678901234567890'
INSERT INTO a (k, varintval) VALUES (0, fromJson('"xyz"'));
| ! 1400 org.apache.cassandra.serializers.MarshalException: Value 'xyz' is not a valid representation of a varint value
@ ! 1400 Value 'xyz' is not a valid representation of a varint value
SELECT varintval, toJson(varintval) FROM a WHERE k = 0;
| varintval varint, system.tojson(varintval) text
| : 1234567890123456789012345678901234567890, '1234567890123456789012345678901234567890'
INSERT INTO a (k, varintval) VALUES (0, fromJson('""'));
| ! 1400 org.apache.cassandra.serializers.MarshalException: Value '' is not a valid representation of a varint value
@ ! 1400 Value '' is not a valid representation of a varint value
SELECT varintval, toJson(varintval) FROM a WHERE k = 0;
| varintval varint, system.tojson(varintval) text
| : 1234567890123456789012345678901234567890, '1234567890123456789012345678901234567890'
INSERT INTO a (k, varintval) VALUES (0, fromJson('1.5'));
| ! 1400 org.apache.cassandra.serializers.MarshalException: Value '1.5' is not a valid representation of a varint value
@ ! 1400 Value '1.5' is not a valid representation of a varint value
SELECT varintval, toJson(varintval) FROM a WHERE k = 0;
| varintval varint, system.tojson(varintval) text
| : 1234567890123456789012345678901234567890, '1234567890123456789012345678901234567890'
INSERT INTO a (k, varintval) VALUES (0, fromJson('true'));
| ! 1400 org.apache.cassandra.serializers.MarshalException: Value 'true' is not a valid representation of a varint value
@ ! 1400 Value 'true' is not a valid representation of a varint value
SELECT varintval, toJson(varintval) FROM a WHERE k = 0;
| varintval varint, system.tojson(varintval) text
| : 1234567890123456789012345678901234567890, '1234567890123456789012345678901234567890'
INSERT INTO a (k, varintval) VALUES (0, fromJson('null'));
| done
SELECT varintval, toJson(varintval) FROM a WHERE k = 0;
| varintval varint, system.tojson(varintval) text
| : null, 'null'
INSERT INTO a (k, durationval) VALUES (0, fromJson('"1y2mo3d4h5m6s7ms8us9ns"'));
| done
SELECT durationval, toJson(durationval) FROM a WHERE k = 0;
| durationval duration, system.tojson(durationval) text
| : 1y2mo3d4h5m6s7ms8us9ns, '"1y2mo3d4h5m6s7ms8us9ns"'
INSERT INTO a (k, durationval) VALUES (0, fromJson('"-1d"'));
| done
SELECT durationval, toJson(durationval) FROM a WHERE k = 0;
| durationval duration, system.tojson(durationval) text
| : -1d, '"-1d"'
INSERT INTO a (k, durationval) VALUES (0, fromJson('"xyz"'));
| ! 2200 Unable to convert 'xyz' to a duration
SELECT durationval, toJson(durationval) FROM a WHERE k = 0;
| durationval duration, system.tojson(durationval) text
| : -1d, '"-1d"'
INSERT INTO a (k, durationval) VALUES (0, fromJson('123'));
| ! 1400 org.apache.cassandra.serializers.MarshalException: Expected a string representation of a duration, but got a Integer: 123
@ ! 1400 Expected a string representation of a duration, but got a Integer: 123
SELECT durationval, toJson(durationval) FROM a WHERE k = 0;
| durationval duration, system.tojson(durationval) text
| : -1d, '"-1d"'
INSERT INTO a (k, durationval) VALUES (0, fromJson('"P1Y"'));
| done
SELECT durationval, toJson(durationval) FROM a WHERE k = 0;
| durationval duration, system.tojson(durationval) text
| : 1y, '"1y"'
INSERT INTO a (k, durationval) VALUES (0, fromJson('null'));
| done
SELECT durationval, toJson(durationval) FROM a WHERE k = 0;
| durationval duration, system.tojson(durationval) text
| : null, 'null'
INSERT INTO a (k, listval) VALUES (0, fromJson('[1, 2, 3]'));
| done
SELECT listval, toJson(listval) FROM a WHERE k = 0;
| listval frozen<list<int>>, system.tojson(listval) text
| : [1, 2, 3], '[1, 2, 3]'
INSERT INTO a (k, listval) VALUES (0, fromJson('[1]'));
| done
SELECT listval, toJson(listval) FROM a WHERE k = 0;
| listval frozen<list<int>>, system.tojson(listval) text
| : [1], '[1]'
INSERT INTO a (k, listval) VALUES (0, fromJson('["1", 2]'));
| done
SELECT listval, toJson(listval) FROM a WHERE k = 0;
| listval frozen<list<int>>, system.tojson(listval) text
| : [1, 2], '[1, 2]'
INSERT INTO a (k, listval) VALUES (0, fromJson('"[1, 2]"'));
| done
SELECT listval, toJson(listval) FROM a WHERE k = 0;
| listval frozen<list<int>>, system.tojson(listval) text
| : [1, 2], '[1, 2]'
INSERT INTO a (k, listval) VALUES (0, fromJson('[]'));
| done
SELECT listval, toJson(listval) FROM a WHERE k = 0;
| listval frozen<list<int>>, system.tojson(listval) text
| : null, 'null'
INSERT INTO a (k, listval) VALUES (0, fromJson('null'));
| done
SELECT listval, toJson(listval) FROM a WHERE k = 0;
| listval frozen<list<int>>, system.tojson(listval) text
| : null, 'null'
INSERT INTO a (k, listval) VALUES (0, fromJson('[null]'));
| ! 1400 org.apache.cassandra.serializers.MarshalException: Invalid null element in list
@ ! 1400 Invalid null element in list
SELECT listval, toJson(listval) FROM a WHERE k = 0;
| listval frozen<list<int>>, system.tojson(listval) text
| : null, 'null'
INSERT INTO a (k, listval) VALUES (0, fromJson('123'));
| ! 1400 org.apache.cassandra.serializers.MarshalException: Expected a list, but got a Integer: 123
@ ! 1400 Expected a list, but got a Integer: 123
SELECT listval, toJson(listval) FROM a WHERE k = 0;
| listval frozen<list<int>>, system.tojson(listval) text
| : null, 'null'
INSERT INTO a (k, listval) VALUES (0, fromJson('"abc"'));
| ! 1400 org.apache.cassandra.serializers.MarshalException: Error decoding JSON string: Unrecognized token 'abc': was expecting (JSON String, Number, Array, Object or token 'null', 'true' or 'false')\n at [Source: REDACTED (`StreamReadFeature.INCLUDE_SOURCE_IN_LOCATION` disabled); line: 1, column: 4]
@ ! 1400 Error decoding JSON string: not valid JSON: syntax error near character 1
SELECT listval, toJson(listval) FROM a WHERE k = 0;
| listval frozen<list<int>>, system.tojson(listval) text
| : null, 'null'
INSERT INTO a (k, listval) VALUES (0, fromJson('["abc"]'));
| ! 1400 org.apache.cassandra.serializers.MarshalException: Unable to make int from 'abc'
@ ! 1400 Unable to make int from 'abc'
SELECT listval, toJson(listval) FROM a WHERE k = 0;
| listval frozen<list<int>>, system.tojson(listval) text
| : null, 'null'
INSERT INTO a (k, listval) VALUES (0, fromJson('{"a": 1}'));
| ! 1400 org.apache.cassandra.serializers.MarshalException: Expected a list, but got a LinkedHashMap: {a=1}
@ ! 1400 Expected a list, but got a LinkedHashMap: {a=1}
SELECT listval, toJson(listval) FROM a WHERE k = 0;
| listval frozen<list<int>>, system.tojson(listval) text
| : null, 'null'
INSERT INTO a (k, listval) VALUES (0, fromJson('[1, 2'));
| ! 1400 execution of 'system.fromjson[text]' failed: Could not decode JSON string '[1, 2': com.fasterxml.jackson.core.io.JsonEOFException: Unexpected end-of-input: expected close marker for Array (start marker at [Source: REDACTED (`StreamReadFeature.INCLUDE_SOURCE_IN_LOCATION` disabled); line: 1, column: 1])\n at [Source: REDACTED (`StreamReadFeature.INCLUDE_SOURCE_IN_LOCATION` disabled); line: 1, column: 6]
@ ! 1400 execution of 'system.fromjson[text]' failed: Could not decode JSON string '[1, 2': not valid JSON: the text is incomplete
SELECT listval, toJson(listval) FROM a WHERE k = 0;
| listval frozen<list<int>>, system.tojson(listval) text
| : null, 'null'
INSERT INTO a (k, listval) VALUES (0, fromJson('[[1]]'));
| ! 1400 org.apache.cassandra.serializers.MarshalException: Expected an int value, but got a ArrayList: [1]
@ ! 1400 Expected an int value, but got a ArrayList: [1]
SELECT listval, toJson(listval) FROM a WHERE k = 0;
| listval frozen<list<int>>, system.tojson(listval) text
| : null, 'null'
INSERT INTO a (k, listval) VALUES (0, fromJson('"null"'));
| ! 0000 java.lang.NullPointerException: Cannot invoke "Object.getClass()" because "parsed" is null
@ ! 1400 Expected a list, but got a null: null
SELECT listval, toJson(listval) FROM a WHERE k = 0;
| listval frozen<list<int>>, system.tojson(listval) text
| : null, 'null'
INSERT INTO a (k, frozenlistval) VALUES (0, fromJson('[1, 2, 3]'));
| done
SELECT frozenlistval, toJson(frozenlistval) FROM a WHERE k = 0;
| frozenlistval frozen<list<int>>, system.tojson(frozenlistval) text
| : [1, 2, 3], '[1, 2, 3]'
INSERT INTO a (k, frozenlistval) VALUES (0, fromJson('[3, 2, 1]'));
| done
SELECT frozenlistval, toJson(frozenlistval) FROM a WHERE k = 0;
| frozenlistval frozen<list<int>>, system.tojson(frozenlistval) text
| : [3, 2, 1], '[3, 2, 1]'
INSERT INTO a (k, frozenlistval) VALUES (0, fromJson('[]'));
| done
SELECT frozenlistval, toJson(frozenlistval) FROM a WHERE k = 0;
| frozenlistval frozen<list<int>>, system.tojson(frozenlistval) text
| : [], '[]'
INSERT INTO a (k, frozenlistval) VALUES (0, fromJson('null'));
| done
SELECT frozenlistval, toJson(frozenlistval) FROM a WHERE k = 0;
| frozenlistval frozen<list<int>>, system.tojson(frozenlistval) text
| : null, 'null'
INSERT INTO a (k, setval) VALUES (0, fromJson('["6bddc89a-5644-11e4-97fc-56847afe9798", "6bddc89a-5644-11e4-97fc-56847afe9799"]'));
| done
SELECT setval, toJson(setval) FROM a WHERE k = 0;
| setval frozen<set<uuid>>, system.tojson(setval) text
| : {6bddc89a-5644-11e4-97fc-56847afe9798, 6bddc89a-5644-11e4-97fc-56847afe9799}, '["6bddc89a-5644-11e4-97fc-56847afe9798", "6bddc89a-5644-11e4-97fc-56847afe9799"]'
INSERT INTO a (k, setval) VALUES (0, fromJson('["6bddc89a-5644-11e4-97fc-56847afe9799", "6bddc89a-5644-11e4-97fc-56847afe9798"]'));
| done
SELECT setval, toJson(setval) FROM a WHERE k = 0;
| setval frozen<set<uuid>>, system.tojson(setval) text
| : {6bddc89a-5644-11e4-97fc-56847afe9798, 6bddc89a-5644-11e4-97fc-56847afe9799}, '["6bddc89a-5644-11e4-97fc-56847afe9798", "6bddc89a-5644-11e4-97fc-56847afe9799"]'
INSERT INTO a (k, setval) VALUES (0, fromJson('[]'));
| done
SELECT setval, toJson(setval) FROM a WHERE k = 0;
| setval frozen<set<uuid>>, system.tojson(setval) text
| : null, 'null'
INSERT INTO a (k, setval) VALUES (0, fromJson('[null]'));
| ! 1400 org.apache.cassandra.serializers.MarshalException: Invalid null element in set
@ ! 1400 Invalid null element in set
SELECT setval, toJson(setval) FROM a WHERE k = 0;
| setval frozen<set<uuid>>, system.tojson(setval) text
| : null, 'null'
INSERT INTO a (k, setval) VALUES (0, fromJson('null'));
| done
SELECT setval, toJson(setval) FROM a WHERE k = 0;
| setval frozen<set<uuid>>, system.tojson(setval) text
| : null, 'null'
INSERT INTO a (k, setval) VALUES (0, fromJson('123'));
| ! 1400 org.apache.cassandra.serializers.MarshalException: Expected a list (representing a set), but got a Integer: 123
@ ! 1400 Expected a list (representing a set), but got a Integer: 123
SELECT setval, toJson(setval) FROM a WHERE k = 0;
| setval frozen<set<uuid>>, system.tojson(setval) text
| : null, 'null'
INSERT INTO a (k, setval) VALUES (0, fromJson('["abc"]'));
| ! 1400 org.apache.cassandra.serializers.MarshalException: Unable to make UUID from 'abc'
@ ! 1400 Unable to make UUID from 'abc'
SELECT setval, toJson(setval) FROM a WHERE k = 0;
| setval frozen<set<uuid>>, system.tojson(setval) text
| : null, 'null'
INSERT INTO a (k, frozensetval) VALUES (0, fromJson('["6bddc89a-5644-11e4-97fc-56847afe9799", "6bddc89a-5644-11e4-97fc-56847afe9798"]'));
| done
SELECT frozensetval, toJson(frozensetval) FROM a WHERE k = 0;
| frozensetval frozen<set<uuid>>, system.tojson(frozensetval) text
| : {6bddc89a-5644-11e4-97fc-56847afe9798, 6bddc89a-5644-11e4-97fc-56847afe9799}, '["6bddc89a-5644-11e4-97fc-56847afe9798", "6bddc89a-5644-11e4-97fc-56847afe9799"]'
INSERT INTO a (k, frozensetval) VALUES (0, fromJson('["6bddc89a-5644-11e4-97fc-56847afe9799", "6bddc89a-5644-11e4-97fc-56847afe9799"]'));
| done
SELECT frozensetval, toJson(frozensetval) FROM a WHERE k = 0;
| frozensetval frozen<set<uuid>>, system.tojson(frozensetval) text
| : {6bddc89a-5644-11e4-97fc-56847afe9799}, '["6bddc89a-5644-11e4-97fc-56847afe9799"]'
INSERT INTO a (k, mapval) VALUES (0, fromJson('{"a": 1, "b": 2}'));
| done
SELECT mapval, toJson(mapval) FROM a WHERE k = 0;
| mapval frozen<map<ascii, int>>, system.tojson(mapval) text
| : {'a': 1, 'b': 2}, '{"a": 1, "b": 2}'
INSERT INTO a (k, mapval) VALUES (0, fromJson('{"b": 1, "a": 2}'));
| done
SELECT mapval, toJson(mapval) FROM a WHERE k = 0;
| mapval frozen<map<ascii, int>>, system.tojson(mapval) text
| : {'a': 2, 'b': 1}, '{"a": 2, "b": 1}'
INSERT INTO a (k, mapval) VALUES (0, fromJson('{"a": "1"}'));
| done
SELECT mapval, toJson(mapval) FROM a WHERE k = 0;
| mapval frozen<map<ascii, int>>, system.tojson(mapval) text
| : {'a': 1}, '{"a": 1}'
INSERT INTO a (k, mapval) VALUES (0, fromJson('{}'));
| done
SELECT mapval, toJson(mapval) FROM a WHERE k = 0;
| mapval frozen<map<ascii, int>>, system.tojson(mapval) text
| : null, 'null'
INSERT INTO a (k, mapval) VALUES (0, fromJson('null'));
| done
SELECT mapval, toJson(mapval) FROM a WHERE k = 0;
| mapval frozen<map<ascii, int>>, system.tojson(mapval) text
| : null, 'null'
INSERT INTO a (k, mapval) VALUES (0, fromJson('{"a": null}'));
| ! 1400 org.apache.cassandra.serializers.MarshalException: Invalid null value in map
@ ! 1400 Invalid null value in map
SELECT mapval, toJson(mapval) FROM a WHERE k = 0;
| mapval frozen<map<ascii, int>>, system.tojson(mapval) text
| : null, 'null'
INSERT INTO a (k, mapval) VALUES (0, fromJson('123'));
| ! 1400 org.apache.cassandra.serializers.MarshalException: Expected a map, but got a Integer: 123
@ ! 1400 Expected a map, but got a Integer: 123
SELECT mapval, toJson(mapval) FROM a WHERE k = 0;
| mapval frozen<map<ascii, int>>, system.tojson(mapval) text
| : null, 'null'
INSERT INTO a (k, mapval) VALUES (0, fromJson('"{\"a\": 1}"'));
| done
SELECT mapval, toJson(mapval) FROM a WHERE k = 0;
| mapval frozen<map<ascii, int>>, system.tojson(mapval) text
| : {'a': 1}, '{"a": 1}'
INSERT INTO a (k, mapval) VALUES (0, fromJson('{"a": 1, "a": 2}'));
| done
SELECT mapval, toJson(mapval) FROM a WHERE k = 0;
| mapval frozen<map<ascii, int>>, system.tojson(mapval) text
| : {'a': 2}, '{"a": 2}'
INSERT INTO a (k, mapval) VALUES (0, fromJson('{"é": 1}'));
| ! 1400 org.apache.cassandra.serializers.MarshalException: Invalid ASCII character in string literal: java.nio.charset.UnmappableCharacterException: Input length = 1
@ ! 1400 Invalid ASCII character in string literal: U+00E9 at position 0
SELECT mapval, toJson(mapval) FROM a WHERE k = 0;
| mapval frozen<map<ascii, int>>, system.tojson(mapval) text
| : {'a': 2}, '{"a": 2}'
INSERT INTO a (k, mapval) VALUES (0, fromJson('{"A": 1}'));
| done
SELECT mapval, toJson(mapval) FROM a WHERE k = 0;
| mapval frozen<map<ascii, int>>, system.tojson(mapval) text
| : {'A': 1}, '{"A": 1}'
INSERT INTO a (k, mapval) VALUES (0, fromJson('[1]'));
| ! 1400 org.apache.cassandra.serializers.MarshalException: Expected a map, but got a ArrayList: [1]
@ ! 1400 Expected a map, but got a ArrayList: [1]
SELECT mapval, toJson(mapval) FROM a WHERE k = 0;
| mapval frozen<map<ascii, int>>, system.tojson(mapval) text
| : {'A': 1}, '{"A": 1}'
INSERT INTO a (k, frozenmapval) VALUES (0, fromJson('{"b": 1, "a": 2}'));
| done
SELECT frozenmapval, toJson(frozenmapval) FROM a WHERE k = 0;
| frozenmapval frozen<map<ascii, int>>, system.tojson(frozenmapval) text
| : {'a': 2, 'b': 1}, '{"a": 2, "b": 1}'
INSERT INTO a (k, tupleval) VALUES (0, fromJson('[1, "foobar", "6bddc89a-5644-11e4-97fc-56847afe9799"]'));
| done
SELECT tupleval, toJson(tupleval) FROM a WHERE k = 0;
| tupleval frozen<tuple<int, ascii, uuid>>, system.tojson(tupleval) text
| : (1, 'foobar', 6bddc89a-5644-11e4-97fc-56847afe9799), '[1, "foobar", "6bddc89a-5644-11e4-97fc-56847afe9799"]'
INSERT INTO a (k, tupleval) VALUES (0, fromJson('[1, null, "6bddc89a-5644-11e4-97fc-56847afe9799"]'));
| done
SELECT tupleval, toJson(tupleval) FROM a WHERE k = 0;
| tupleval frozen<tuple<int, ascii, uuid>>, system.tojson(tupleval) text
| : (1, null, 6bddc89a-5644-11e4-97fc-56847afe9799), '[1, null, "6bddc89a-5644-11e4-97fc-56847afe9799"]'
INSERT INTO a (k, tupleval) VALUES (0, fromJson('[]'));
| ! 1400 org.apache.cassandra.serializers.MarshalException: Tuple is missing items (expected 3): []
@ ! 1400 Tuple is missing items (expected 3): []
SELECT tupleval, toJson(tupleval) FROM a WHERE k = 0;
| tupleval frozen<tuple<int, ascii, uuid>>, system.tojson(tupleval) text
| : (1, null, 6bddc89a-5644-11e4-97fc-56847afe9799), '[1, null, "6bddc89a-5644-11e4-97fc-56847afe9799"]'
INSERT INTO a (k, tupleval) VALUES (0, fromJson('[1, "foobar"]'));
| ! 1400 org.apache.cassandra.serializers.MarshalException: Tuple is missing items (expected 3): [1, foobar]
@ ! 1400 Tuple is missing items (expected 3): [1, foobar]
SELECT tupleval, toJson(tupleval) FROM a WHERE k = 0;
| tupleval frozen<tuple<int, ascii, uuid>>, system.tojson(tupleval) text
| : (1, null, 6bddc89a-5644-11e4-97fc-56847afe9799), '[1, null, "6bddc89a-5644-11e4-97fc-56847afe9799"]'
INSERT INTO a (k, tupleval) VALUES (0, fromJson('[1, "foobar", "6bddc89a-5644-11e4-97fc-56847afe9799", 5]'));
| ! 1400 org.apache.cassandra.serializers.MarshalException: Tuple contains extra items (expected 3): [1, foobar, 6bddc89a-5644-11e4-97fc-56847afe9799, 5]
@ ! 1400 Tuple contains extra items (expected 3): [1, foobar, 6bddc89a-5644-11e4-97fc-56847afe9799, 5]
SELECT tupleval, toJson(tupleval) FROM a WHERE k = 0;
| tupleval frozen<tuple<int, ascii, uuid>>, system.tojson(tupleval) text
| : (1, null, 6bddc89a-5644-11e4-97fc-56847afe9799), '[1, null, "6bddc89a-5644-11e4-97fc-56847afe9799"]'
INSERT INTO a (k, tupleval) VALUES (0, fromJson('[1, "x", "y"]'));
| ! 1400 org.apache.cassandra.serializers.MarshalException: Unable to make UUID from 'y'
@ ! 1400 Unable to make UUID from 'y'
SELECT tupleval, toJson(tupleval) FROM a WHERE k = 0;
| tupleval frozen<tuple<int, ascii, uuid>>, system.tojson(tupleval) text
| : (1, null, 6bddc89a-5644-11e4-97fc-56847afe9799), '[1, null, "6bddc89a-5644-11e4-97fc-56847afe9799"]'
INSERT INTO a (k, tupleval) VALUES (0, fromJson('123'));
| ! 1400 org.apache.cassandra.serializers.MarshalException: Expected a list representation of a tuple, but got a Integer: 123
@ ! 1400 Expected a list representation of a tuple, but got a Integer: 123
SELECT tupleval, toJson(tupleval) FROM a WHERE k = 0;
| tupleval frozen<tuple<int, ascii, uuid>>, system.tojson(tupleval) text
| : (1, null, 6bddc89a-5644-11e4-97fc-56847afe9799), '[1, null, "6bddc89a-5644-11e4-97fc-56847afe9799"]'
INSERT INTO a (k, tupleval) VALUES (0, fromJson('null'));
| done
SELECT tupleval, toJson(tupleval) FROM a WHERE k = 0;
| tupleval frozen<tuple<int, ascii, uuid>>, system.tojson(tupleval) text
| : null, 'null'
INSERT INTO a (k, tupleval) VALUES (0, fromJson('[null, null, null]'));
| done
SELECT tupleval, toJson(tupleval) FROM a WHERE k = 0;
| tupleval frozen<tuple<int, ascii, uuid>>, system.tojson(tupleval) text
| : (null, null, null), '[null, null, null]'
INSERT INTO a (k, udtval) VALUES (0, fromJson('{"x": 1, "\"Y\"": "t", "z": [2, 1]}'));
| done
SELECT udtval, toJson(udtval) FROM a WHERE k = 0;
| udtval frozen<pt>, system.tojson(udtval) text
| : {x: 1, "Y": 't', z: {1, 2}}, '{"x": 1, "\"Y\"": "t", "z": [1, 2]}'
INSERT INTO a (k, udtval) VALUES (0, fromJson('{"x": 1, "Y": "t"}'));
| ! 1400 org.apache.cassandra.serializers.MarshalException: Unknown field 'y' in value of user defined type pt
@ ! 1400 Unknown field 'y' in value of user defined type pt
SELECT udtval, toJson(udtval) FROM a WHERE k = 0;
| udtval frozen<pt>, system.tojson(udtval) text
| : {x: 1, "Y": 't', z: {1, 2}}, '{"x": 1, "\"Y\"": "t", "z": [1, 2]}'
INSERT INTO a (k, udtval) VALUES (0, fromJson('{"X": 1}'));
| done
SELECT udtval, toJson(udtval) FROM a WHERE k = 0;
| udtval frozen<pt>, system.tojson(udtval) text
| : {x: 1, "Y": null, z: null}, '{"x": 1, "\"Y\"": null, "z": null}'
INSERT INTO a (k, udtval) VALUES (0, fromJson('{"x": 1}'));
| done
SELECT udtval, toJson(udtval) FROM a WHERE k = 0;
| udtval frozen<pt>, system.tojson(udtval) text
| : {x: 1, "Y": null, z: null}, '{"x": 1, "\"Y\"": null, "z": null}'
INSERT INTO a (k, udtval) VALUES (0, fromJson('{}'));
| done
SELECT udtval, toJson(udtval) FROM a WHERE k = 0;
| udtval frozen<pt>, system.tojson(udtval) text
| : {x: null, "Y": null, z: null}, '{"x": null, "\"Y\"": null, "z": null}'
INSERT INTO a (k, udtval) VALUES (0, fromJson('{"x": null}'));
| done
SELECT udtval, toJson(udtval) FROM a WHERE k = 0;
| udtval frozen<pt>, system.tojson(udtval) text
| : {x: null, "Y": null, z: null}, '{"x": null, "\"Y\"": null, "z": null}'
INSERT INTO a (k, udtval) VALUES (0, fromJson('{"nope": 1}'));
| ! 1400 org.apache.cassandra.serializers.MarshalException: Unknown field 'nope' in value of user defined type pt
@ ! 1400 Unknown field 'nope' in value of user defined type pt
SELECT udtval, toJson(udtval) FROM a WHERE k = 0;
| udtval frozen<pt>, system.tojson(udtval) text
| : {x: null, "Y": null, z: null}, '{"x": null, "\"Y\"": null, "z": null}'
INSERT INTO a (k, udtval) VALUES (0, fromJson('{"x": "abc"}'));
| ! 1400 org.apache.cassandra.serializers.MarshalException: Unable to make int from 'abc'
@ ! 1400 Unable to make int from 'abc'
SELECT udtval, toJson(udtval) FROM a WHERE k = 0;
| udtval frozen<pt>, system.tojson(udtval) text
| : {x: null, "Y": null, z: null}, '{"x": null, "\"Y\"": null, "z": null}'
INSERT INTO a (k, udtval) VALUES (0, fromJson('[1]'));
| ! 1400 org.apache.cassandra.serializers.MarshalException: Expected a map, but got a ArrayList: [1]
@ ! 1400 Expected a map, but got a ArrayList: [1]
SELECT udtval, toJson(udtval) FROM a WHERE k = 0;
| udtval frozen<pt>, system.tojson(udtval) text
| : {x: null, "Y": null, z: null}, '{"x": null, "\"Y\"": null, "z": null}'
INSERT INTO a (k, udtval) VALUES (0, fromJson('null'));
| done
SELECT udtval, toJson(udtval) FROM a WHERE k = 0;
| udtval frozen<pt>, system.tojson(udtval) text
| : null, 'null'
INSERT INTO a (k, udtval) VALUES (0, fromJson('{"z": null, "x": 5}'));
| done
SELECT udtval, toJson(udtval) FROM a WHERE k = 0;
| udtval frozen<pt>, system.tojson(udtval) text
| : {x: 5, "Y": null, z: null}, '{"x": 5, "\"Y\"": null, "z": null}'
INSERT INTO a (k, udtval) VALUES (0, fromJson('"{\"x\": 1}"'));
| done
SELECT udtval, toJson(udtval) FROM a WHERE k = 0;
| udtval frozen<pt>, system.tojson(udtval) text
| : {x: 1, "Y": null, z: null}, '{"x": 1, "\"Y\"": null, "z": null}'
INSERT INTO a (k, u) VALUES (0, fromJson('{"x": 1, "\"Y\"": "t", "z": [2, 1]}'));
| done
SELECT u, toJson(u) FROM a WHERE k = 0;
| u frozen<pt>, system.tojson(u) text
| : {x: 1, "Y": 't', z: {1, 2}}, '{"x": 1, "\"Y\"": "t", "z": [1, 2]}'
INSERT INTO a (k, u) VALUES (0, fromJson('{"x": 1}'));
| done
SELECT u, toJson(u) FROM a WHERE k = 0;
| u frozen<pt>, system.tojson(u) text
| : {x: 1, "Y": null, z: null}, '{"x": 1, "\"Y\"": null, "z": null}'
INSERT INTO a (k, u) VALUES (0, fromJson('null'));
| done
SELECT u, toJson(u) FROM a WHERE k = 0;
| u frozen<pt>, system.tojson(u) text
| : null, 'null'
INSERT INTO a (k, u) VALUES (0, fromJson('{}'));
| done
SELECT u, toJson(u) FROM a WHERE k = 0;
| u frozen<pt>, system.tojson(u) text
| : null, 'null'
INSERT INTO a (k, v) VALUES (0, fromJson('[1, 2]'));
| done
SELECT v, toJson(v) FROM a WHERE k = 0;
| v vector<float, 2>, system.tojson(v) text
| : [1.0, 2.0], '[1.0, 2.0]'
INSERT INTO a (k, v) VALUES (0, fromJson('[1.5, "2"]'));
| done
SELECT v, toJson(v) FROM a WHERE k = 0;
| v vector<float, 2>, system.tojson(v) text
| : [1.5, 2.0], '[1.5, 2.0]'
INSERT INTO a (k, v) VALUES (0, fromJson('[1]'));
| ! 1400 org.apache.cassandra.serializers.MarshalException: List had incorrect size: expected 2 but given 1; [1]
@ ! 1400 List had incorrect size: expected 2 but given 1; [1]
SELECT v, toJson(v) FROM a WHERE k = 0;
| v vector<float, 2>, system.tojson(v) text
| : [1.5, 2.0], '[1.5, 2.0]'
INSERT INTO a (k, v) VALUES (0, fromJson('[1, 2, 3]'));
| ! 1400 org.apache.cassandra.serializers.MarshalException: List had incorrect size: expected 2 but given 3; [1, 2, 3]
@ ! 1400 List had incorrect size: expected 2 but given 3; [1, 2, 3]
SELECT v, toJson(v) FROM a WHERE k = 0;
| v vector<float, 2>, system.tojson(v) text
| : [1.5, 2.0], '[1.5, 2.0]'
INSERT INTO a (k, v) VALUES (0, fromJson('[1, null]'));
| ! 1400 org.apache.cassandra.serializers.MarshalException: Invalid null element in list
@ ! 1400 Invalid null element in list
SELECT v, toJson(v) FROM a WHERE k = 0;
| v vector<float, 2>, system.tojson(v) text
| : [1.5, 2.0], '[1.5, 2.0]'
INSERT INTO a (k, v) VALUES (0, fromJson('"[1, 2]"'));
| done
SELECT v, toJson(v) FROM a WHERE k = 0;
| v vector<float, 2>, system.tojson(v) text
| : [1.0, 2.0], '[1.0, 2.0]'
INSERT INTO a (k, v) VALUES (0, fromJson('5'));
| ! 1400 org.apache.cassandra.serializers.MarshalException: Expected a list, but got a Integer: 5
@ ! 1400 Expected a list, but got a Integer: 5
SELECT v, toJson(v) FROM a WHERE k = 0;
| v vector<float, 2>, system.tojson(v) text
| : [1.0, 2.0], '[1.0, 2.0]'
INSERT INTO a (k, v) VALUES (0, fromJson('null'));
| done
SELECT v, toJson(v) FROM a WHERE k = 0;
| v vector<float, 2>, system.tojson(v) text
| : null, 'null'
INSERT INTO a (k, mi) VALUES (0, fromJson('{"1": "a", "02": "b"}'));
| done
SELECT mi, toJson(mi) FROM a WHERE k = 0;
| mi frozen<map<int, text>>, system.tojson(mi) text
| : {1: 'a', 2: 'b'}, '{"1": "a", "2": "b"}'
INSERT INTO a (k, mi) VALUES (0, fromJson('{"x": "a"}'));
| ! 1400 org.apache.cassandra.serializers.MarshalException: Unable to make int from 'x'
@ ! 1400 Unable to make int from 'x'
SELECT mi, toJson(mi) FROM a WHERE k = 0;
| mi frozen<map<int, text>>, system.tojson(mi) text
| : {1: 'a', 2: 'b'}, '{"1": "a", "2": "b"}'
INSERT INTO a (k, mi) VALUES (0, fromJson('{"1.0": "a"}'));
| ! 1400 org.apache.cassandra.serializers.MarshalException: Unable to make int from '1.0'
@ ! 1400 Unable to make int from '1.0'
SELECT mi, toJson(mi) FROM a WHERE k = 0;
| mi frozen<map<int, text>>, system.tojson(mi) text
| : {1: 'a', 2: 'b'}, '{"1": "a", "2": "b"}'
INSERT INTO a (k, lt) VALUES (0, fromJson('[[1, "a"], [2, null]]'));
| done
SELECT lt, toJson(lt) FROM a WHERE k = 0;
| lt frozen<list<frozen<tuple<int, text>>>>, system.tojson(lt) text
| : [(1, 'a'), (2, null)], '[[1, "a"], [2, null]]'
INSERT INTO a (k, lt) VALUES (0, fromJson('[[1]]'));
| ! 1400 org.apache.cassandra.serializers.MarshalException: Tuple is missing items (expected 2): [1]
@ ! 1400 Tuple is missing items (expected 2): [1]
SELECT lt, toJson(lt) FROM a WHERE k = 0;
| lt frozen<list<frozen<tuple<int, text>>>>, system.tojson(lt) text
| : [(1, 'a'), (2, null)], '[[1, "a"], [2, null]]'
INSERT INTO a (k, ml) VALUES (0, fromJson('{"a": [1, 2], "b": []}'));
| done
SELECT ml, toJson(ml) FROM a WHERE k = 0;
| ml frozen<map<text, frozen<list<int>>>>, system.tojson(ml) text
| : {'a': [1, 2], 'b': []}, '{"a": [1, 2], "b": []}'
INSERT INTO a (k, ml) VALUES (0, fromJson('{"a": null}'));
| ! 1400 org.apache.cassandra.serializers.MarshalException: Invalid null value in map
@ ! 1400 Invalid null value in map
SELECT ml, toJson(ml) FROM a WHERE k = 0;
| ml frozen<map<text, frozen<list<int>>>>, system.tojson(ml) text
| : {'a': [1, 2], 'b': []}, '{"a": [1, 2], "b": []}'
INSERT INTO a (k, sb) VALUES (0, fromJson('["0xff", "0x00"]'));
| done
SELECT sb, toJson(sb) FROM a WHERE k = 0;
| sb frozen<set<blob>>, system.tojson(sb) text
| : {0x00, 0xff}, '["0x00", "0xff"]'
INSERT INTO a (k, mt) VALUES (0, fromJson('{"2014-01-01": true, "123": false}'));
| done
SELECT mt, toJson(mt) FROM a WHERE k = 0;
| mt frozen<map<timestamp, boolean>>, system.tojson(mt) text
| : {'1970-01-01T00:00:00.123Z': false, '2014-01-01T00:00:00.000Z': true}, '{"1970-01-01 00:00:00.123Z": false, "2014-01-01 00:00:00.000Z": true}'
INSERT INTO a (k, mt) VALUES (0, fromJson('{"2014-01-01 10:00:00.000Z": "true"}'));
| done
SELECT mt, toJson(mt) FROM a WHERE k = 0;
| mt frozen<map<timestamp, boolean>>, system.tojson(mt) text
| : {'2014-01-01T10:00:00.000Z': true}, '{"2014-01-01 10:00:00.000Z": true}'
INSERT INTO a (k, md) VALUES (0, fromJson('{"1.5": 1, "-0.25": 2}'));
| done
SELECT md, toJson(md) FROM a WHERE k = 0;
| md frozen<map<double, int>>, system.tojson(md) text
| : {-0.25: 2, 1.5: 1}, '{"-0.25": 2, "1.5": 1}'
INSERT INTO a (k, mb) VALUES (0, fromJson('{"true": 1, "false": 2}'));
| done
SELECT mb, toJson(mb) FROM a WHERE k = 0;
| mb frozen<map<boolean, int>>, system.tojson(mb) text
| : {false: 2, true: 1}, '{"false": 2, "true": 1}'
INSERT INTO a (k, mf) VALUES (0, fromJson('{"[1, 2]": 1, "[]": 2}'));
| done
SELECT mf, toJson(mf) FROM a WHERE k = 0;
| mf frozen<map<frozen<list<int>>, int>>, system.tojson(mf) text
| : {[]: 2, [1, 2]: 1}, '{"[]": 2, "[1, 2]": 1}'
INSERT INTO a (k, st) VALUES (0, fromJson('["b", "a\"b", "a"]'));
| done
SELECT st, toJson(st) FROM a WHERE k = 0;
| st frozen<set<text>>, system.tojson(st) text
| : {'a', 'a"b', 'b'}, '["a", "a\"b", "b"]'
# The same through a marker.
INSERT INTO a (k, asciival) VALUES (1, from_json(?));
? '"ascii text"'
| done
? '"ascii \" text"'
| done
? '"\u1fff\u2013\u33B4\u2014"'
| ! 1400 org.apache.cassandra.serializers.MarshalException: Invalid ASCII character in string literal: java.nio.charset.UnmappableCharacterException: Input length = 1
@ ! 1400 Invalid ASCII character in string literal: U+1FFF at position 0
? '123'
| ! 1400 org.apache.cassandra.serializers.MarshalException: Expected an ascii string, but got a Integer: 123
@ ! 1400 Expected an ascii string, but got a Integer: 123
SELECT asciival FROM a WHERE k = 1;
| asciival ascii
| : 'ascii " text'
INSERT INTO a (k, bigintval) VALUES (1, from_json(?));
? '123123123123'
| done
? '"123123123123"'
| done
? '5'
| done
? '"xyz"'
| ! 1400 org.apache.cassandra.serializers.MarshalException: Unable to make long from 'xyz'
@ ! 1400 Unable to make long from 'xyz'
SELECT bigintval FROM a WHERE k = 1;
| bigintval bigint
| : 5
INSERT INTO a (k, blobval) VALUES (1, from_json(?));
? '"0x00000001"'
| done
? '"0xCAfe"'
| done
? '"xyzz"'
| ! 1400 org.apache.cassandra.serializers.MarshalException: Value 'xyzz' is not a valid blob representation: String representation of blob is missing 0x prefix: xyzz
@ ! 1400 Value 'xyzz' is not a valid blob representation: String representation of blob is missing 0x prefix: xyzz
? '"abc"'
| ! 1400 org.apache.cassandra.serializers.MarshalException: Value 'abc' is not a valid blob representation: String representation of blob is missing 0x prefix: abc
@ ! 1400 Value 'abc' is not a valid blob representation: String representation of blob is missing 0x prefix: abc
SELECT blobval FROM a WHERE k = 1;
| blobval blob
| : 0xcafe
INSERT INTO a (k, booleanval) VALUES (1, from_json(?));
? 'true'
| done
? 'false'
| done
? '"false"'
| done
? '"TRUE"'
| done
SELECT booleanval FROM a WHERE k = 1;
| booleanval boolean
| : true
INSERT INTO a (k, dateval) VALUES (1, from_json(?));
? '"1987-03-23"'
| done
? '"xyz"'
| ! 1400 org.apache.cassandra.serializers.MarshalException: Unable to coerce 'xyz' to a formatted date (long)
@ ! 1400 Unable to coerce 'xyz' to a formatted date (long)
? '123'
| ! 1400 org.apache.cassandra.serializers.MarshalException: Expected a string representation of a date value, but got a Integer: 123
@ ! 1400 Expected a string representation of a date value, but got a Integer: 123
? '"123"'
| done
SELECT dateval FROM a WHERE k = 1;
| dateval date
| : '-5877641-10-24'
INSERT INTO a (k, decimalval) VALUES (1, from_json(?));
? '123123.123123'
| done
? '123123'
| done
? '"123123.123123"'
| done
? '"-1.23E-12"'
| done
SELECT decimalval FROM a WHERE k = 1;
| decimalval decimal
| : -1.23E-12
INSERT INTO a (k, doubleval) VALUES (1, from_json(?));
? '123123.123123'
| done
? '123123'
| done
? '"123"'
| done
? '"xyz"'
| ! 1400 org.apache.cassandra.serializers.MarshalException: Unable to make double from 'xyz'
@ ! 1400 Unable to make double from 'xyz'
SELECT doubleval FROM a WHERE k = 1;
| doubleval double
| : 123.0
INSERT INTO a (k, floatval) VALUES (1, from_json(?));
? '123123.123123'
| done
? '123123'
| done
? '"3.4"'
| done
? '"xyz"'
| ! 1400 org.apache.cassandra.serializers.MarshalException: Unable to make float from 'xyz'
@ ! 1400 Unable to make float from 'xyz'
SELECT floatval FROM a WHERE k = 1;
| floatval float
| : 3.4
INSERT INTO a (k, inetval) VALUES (1, from_json(?));
? '"127.0.0.1"'
| done
? '"::1"'
| done
? '"xyz"'
| ! 1400 org.apache.cassandra.serializers.MarshalException: Unable to make inet address from 'xyz'
@ ! 1400 Unable to make inet address from 'xyz'
? '123'
| ! 1400 org.apache.cassandra.serializers.MarshalException: Expected a string representation of an inet value, but got a Integer: 123
@ ! 1400 Expected a string representation of an inet value, but got a Integer: 123
SELECT inetval FROM a WHERE k = 1;
| inetval inet
| : '0:0:0:0:0:0:0:1'
INSERT INTO a (k, intval) VALUES (1, from_json(?));
? '123123'
| done
? '-5'
| done
? '"5"'
| done
? '"xyz"'
| ! 1400 org.apache.cassandra.serializers.MarshalException: Unable to make int from 'xyz'
@ ! 1400 Unable to make int from 'xyz'
SELECT intval FROM a WHERE k = 1;
| intval int
| : 5
INSERT INTO a (k, smallintval) VALUES (1, from_json(?));
? '32767'
| done
? '"-32768"'
| done
? '32768'
| ! 1400 org.apache.cassandra.serializers.MarshalException: Unable to make short from '32768'
@ ! 1400 Unable to make short from '32768'
? '2147483648'
| ! 1400 org.apache.cassandra.serializers.MarshalException: Unable to make short from '2147483648'
@ ! 1400 Unable to make short from '2147483648'
SELECT smallintval FROM a WHERE k = 1;
| smallintval smallint
| : -32768
INSERT INTO a (k, textval) VALUES (1, from_json(?));
? '"some \" text"'
| done
? '"\u2013"'
| done
? '"\ud83d\ude00"'
| done
? '"é"'
| done
SELECT textval FROM a WHERE k = 1;
| textval text
| : 'é'
INSERT INTO a (k, timeval) VALUES (1, from_json(?));
? '"07:35:07.000111222"'
| done
? '"xyz"'
| ! 1400 org.apache.cassandra.serializers.MarshalException: (TimeType) Unable to coerce 'xyz' to a formatted time (long)
@ ! 1400 (TimeType) Unable to coerce 'xyz' to a formatted time (long)
? '123'
| ! 1400 org.apache.cassandra.serializers.MarshalException: Expected a string representation of a time value, but got a Integer: 123
@ ! 1400 Expected a string representation of a time value, but got a Integer: 123
? '"123"'
| done
SELECT timeval FROM a WHERE k = 1;
| timeval time
| : '00:00:00.000000123'
INSERT INTO a (k, timestampval) VALUES (1, from_json(?));
? '123123123123'
| done
? '"2014-01-01"'
| done
? '"2014-01-01 10:11:12.345+0200"'
| done
? '123'
| ! 1400 org.apache.cassandra.serializers.MarshalException: Expected a long or a datestring representation of a timestamp value, but got a Integer: 123
@ ! 1400 Expected a long or a datestring representation of a timestamp value, but got a Integer: 123
SELECT timestampval FROM a WHERE k = 1;
| timestampval timestamp
| : '2014-01-01T08:11:12.345Z'
INSERT INTO a (k, timeuuidval) VALUES (1, from_json(?));
? '"6bddc89a-5644-11e4-97fc-56847afe9799"'
| done
? '"00000000-0000-0000-0000-000000000000"'
| ! 1400 org.apache.cassandra.serializers.MarshalException: TimeUUID supports only version 1 UUIDs
@ ! 1400 TimeUUID supports only version 1 UUIDs
? '"xyz"'
| ! 1400 org.apache.cassandra.serializers.MarshalException: Unknown timeuuid representation: xyz
@ ! 1400 Unknown timeuuid representation: xyz
? '123'
| ! 1400 org.apache.cassandra.serializers.MarshalException: Expected a string representation of a timeuuid, but got a Integer: 123
@ ! 1400 Expected a string representation of a timeuuid, but got a Integer: 123
SELECT timeuuidval FROM a WHERE k = 1;
| timeuuidval timeuuid
| : 6bddc89a-5644-11e4-97fc-56847afe9799
INSERT INTO a (k, tinyintval) VALUES (1, from_json(?));
? '127'
| done
? '-128'
| done
? '128'
| ! 1400 org.apache.cassandra.serializers.MarshalException: Unable to make byte from '128'
@ ! 1400 Unable to make byte from '128'
? '"5"'
| done
SELECT tinyintval FROM a WHERE k = 1;
| tinyintval tinyint
| : 5
INSERT INTO a (k, uuidval) VALUES (1, from_json(?));
? '"6bddc89a-5644-11e4-97fc-56847afe9799"'
| done
? '"00000000-0000-0000-zzzz-000000000000"'
| ! 1400 org.apache.cassandra.serializers.MarshalException: Unable to make UUID from '00000000-0000-0000-zzzz-000000000000'
@ ! 1400 Unable to make UUID from '00000000-0000-0000-zzzz-000000000000'
? '123'
| ! 1400 org.apache.cassandra.serializers.MarshalException: Expected a string representation of a uuid, but got a Integer: 123
@ ! 1400 Expected a string representation of a uuid, but got a Integer: 123
? 'null'
| done
SELECT uuidval FROM a WHERE k = 1;
| uuidval uuid
| : null
INSERT INTO a (k, varintval) VALUES (1, from_json(?));
? '123123123123'
| done
? '"1234567890123456789012345678901234567890"'
| done
? '1234567890123456789012345678901234567890'
| done
? '"xyz"'
| ! 1400 org.apache.cassandra.serializers.MarshalException: Value 'xyz' is not a valid representation of a varint value
@ ! 1400 Value 'xyz' is not a valid representation of a varint value
SELECT varintval FROM a WHERE k = 1;
| varintval varint
| : 1234567890123456789012345678901234567890
INSERT INTO a (k, durationval) VALUES (1, from_json(?));
? '"1y2mo3d4h5m6s7ms8us9ns"'
| done
? '"-1d"'
| done
? '"xyz"'
| ! 2200 Unable to convert 'xyz' to a duration
? '123'
| ! 1400 org.apache.cassandra.serializers.MarshalException: Expected a string representation of a duration, but got a Integer: 123
@ ! 1400 Expected a string representation of a duration, but got a Integer: 123
SELECT durationval FROM a WHERE k = 1;
| durationval duration
| : -1d
INSERT INTO a (k, listval) VALUES (1, from_json(?));
? '[1, 2, 3]'
| done
? '[1]'
| done
? '["1", 2]'
| done
? '"[1, 2]"'
| done
SELECT listval FROM a WHERE k = 1;
| listval frozen<list<int>>
| : [1, 2]
INSERT INTO a (k, frozenlistval) VALUES (1, from_json(?));
? '[1, 2, 3]'
| done
? '[3, 2, 1]'
| done
? '[]'
| done
? 'null'
| done
SELECT frozenlistval FROM a WHERE k = 1;
| frozenlistval frozen<list<int>>
| : null
INSERT INTO a (k, setval) VALUES (1, from_json(?));
? '["6bddc89a-5644-11e4-97fc-56847afe9798", "6bddc89a-5644-11e4-97fc-56847afe9799"]'
| done
? '["6bddc89a-5644-11e4-97fc-56847afe9799", "6bddc89a-5644-11e4-97fc-56847afe9798"]'
| done
? '[]'
| done
? '[null]'
| ! 1400 org.apache.cassandra.serializers.MarshalException: Invalid null element in set
@ ! 1400 Invalid null element in set
SELECT setval FROM a WHERE k = 1;
| setval frozen<set<uuid>>
| : null
INSERT INTO a (k, frozensetval) VALUES (1, from_json(?));
? '["6bddc89a-5644-11e4-97fc-56847afe9799", "6bddc89a-5644-11e4-97fc-56847afe9798"]'
| done
? '["6bddc89a-5644-11e4-97fc-56847afe9799", "6bddc89a-5644-11e4-97fc-56847afe9799"]'
| done
SELECT frozensetval FROM a WHERE k = 1;
| frozensetval frozen<set<uuid>>
| : {6bddc89a-5644-11e4-97fc-56847afe9799}
INSERT INTO a (k, mapval) VALUES (1, from_json(?));
? '{"a": 1, "b": 2}'
| done
? '{"b": 1, "a": 2}'
| done
? '{"a": "1"}'
| done
? '{}'
| done
SELECT mapval FROM a WHERE k = 1;
| mapval frozen<map<ascii, int>>
| : null
INSERT INTO a (k, frozenmapval) VALUES (1, from_json(?));
? '{"b": 1, "a": 2}'
| done
SELECT frozenmapval FROM a WHERE k = 1;
| frozenmapval frozen<map<ascii, int>>
| : {'a': 2, 'b': 1}
INSERT INTO a (k, tupleval) VALUES (1, from_json(?));
? '[1, "foobar", "6bddc89a-5644-11e4-97fc-56847afe9799"]'
| done
? '[1, null, "6bddc89a-5644-11e4-97fc-56847afe9799"]'
| done
? '[]'
| ! 1400 org.apache.cassandra.serializers.MarshalException: Tuple is missing items (expected 3): []
@ ! 1400 Tuple is missing items (expected 3): []
? '[1, "foobar"]'
| ! 1400 org.apache.cassandra.serializers.MarshalException: Tuple is missing items (expected 3): [1, foobar]
@ ! 1400 Tuple is missing items (expected 3): [1, foobar]
SELECT tupleval FROM a WHERE k = 1;
| tupleval frozen<tuple<int, ascii, uuid>>
| : (1, null, 6bddc89a-5644-11e4-97fc-56847afe9799)
INSERT INTO a (k, udtval) VALUES (1, from_json(?));
? '{"x": 1, "\"Y\"": "t", "z": [2, 1]}'
| done
? '{"x": 1, "Y": "t"}'
| ! 1400 org.apache.cassandra.serializers.MarshalException: Unknown field 'y' in value of user defined type pt
@ ! 1400 Unknown field 'y' in value of user defined type pt
? '{"X": 1}'
| done
? '{"x": 1}'
| done
SELECT udtval FROM a WHERE k = 1;
| udtval frozen<pt>
| : {x: 1, "Y": null, z: null}
INSERT INTO a (k, u) VALUES (1, from_json(?));
? '{"x": 1, "\"Y\"": "t", "z": [2, 1]}'
| done
? '{"x": 1}'
| done
? 'null'
| done
? '{}'
| done
SELECT u FROM a WHERE k = 1;
| u frozen<pt>
| : null
INSERT INTO a (k, v) VALUES (1, from_json(?));
? '[1, 2]'
| done
? '[1.5, "2"]'
| done
? '[1]'
| ! 1400 org.apache.cassandra.serializers.MarshalException: List had incorrect size: expected 2 but given 1; [1]
@ ! 1400 List had incorrect size: expected 2 but given 1; [1]
? '[1, 2, 3]'
| ! 1400 org.apache.cassandra.serializers.MarshalException: List had incorrect size: expected 2 but given 3; [1, 2, 3]
@ ! 1400 List had incorrect size: expected 2 but given 3; [1, 2, 3]
SELECT v FROM a WHERE k = 1;
| v vector<float, 2>
| : [1.5, 2.0]
INSERT INTO a (k, mi) VALUES (1, from_json(?));
? '{"1": "a", "02": "b"}'
| done
? '{"x": "a"}'
| ! 1400 org.apache.cassandra.serializers.MarshalException: Unable to make int from 'x'
@ ! 1400 Unable to make int from 'x'
? '{"1.0": "a"}'
| ! 1400 org.apache.cassandra.serializers.MarshalException: Unable to make int from '1.0'
@ ! 1400 Unable to make int from '1.0'
SELECT mi FROM a WHERE k = 1;
| mi frozen<map<int, text>>
| : {1: 'a', 2: 'b'}
INSERT INTO a (k, lt) VALUES (1, from_json(?));
? '[[1, "a"], [2, null]]'
| done
? '[[1]]'
| ! 1400 org.apache.cassandra.serializers.MarshalException: Tuple is missing items (expected 2): [1]
@ ! 1400 Tuple is missing items (expected 2): [1]
SELECT lt FROM a WHERE k = 1;
| lt frozen<list<frozen<tuple<int, text>>>>
| : [(1, 'a'), (2, null)]
INSERT INTO a (k, ml) VALUES (1, from_json(?));
? '{"a": [1, 2], "b": []}'
| done
? '{"a": null}'
| ! 1400 org.apache.cassandra.serializers.MarshalException: Invalid null value in map
@ ! 1400 Invalid null value in map
SELECT ml FROM a WHERE k = 1;
| ml frozen<map<text, frozen<list<int>>>>
| : {'a': [1, 2], 'b': []}
INSERT INTO a (k, sb) VALUES (1, from_json(?));
? '["0xff", "0x00"]'
| done
SELECT sb FROM a WHERE k = 1;
| sb frozen<set<blob>>
| : {0x00, 0xff}
INSERT INTO a (k, mt) VALUES (1, from_json(?));
? '{"2014-01-01": true, "123": false}'
| done
? '{"2014-01-01 10:00:00.000Z": "true"}'
| done
SELECT mt FROM a WHERE k = 1;
| mt frozen<map<timestamp, boolean>>
| : {'2014-01-01T10:00:00.000Z': true}
INSERT INTO a (k, md) VALUES (1, from_json(?));
? '{"1.5": 1, "-0.25": 2}'
| done
SELECT md FROM a WHERE k = 1;
| md frozen<map<double, int>>
| : {-0.25: 2, 1.5: 1}
INSERT INTO a (k, mb) VALUES (1, from_json(?));
? '{"true": 1, "false": 2}'
| done
SELECT mb FROM a WHERE k = 1;
| mb frozen<map<boolean, int>>
| : {false: 2, true: 1}
INSERT INTO a (k, mf) VALUES (1, from_json(?));
? '{"[1, 2]": 1, "[]": 2}'
| done
SELECT mf FROM a WHERE k = 1;
| mf frozen<map<frozen<list<int>>, int>>
| : {[]: 2, [1, 2]: 1}
INSERT INTO a (k, st) VALUES (1, from_json(?));
? '["b", "a\"b", "a"]'
| done
SELECT st FROM a WHERE k = 1;
| st frozen<set<text>>
| : {'a', 'a"b', 'b'}
# All types at once.
INSERT INTO a (k, asciival, bigintval, blobval, booleanval, dateval, decimalval, doubleval, floatval, inetval, intval, smallintval, textval, timeval, timestampval, timeuuidval, tinyintval, uuidval, varcharval, varintval, durationval, listval, setval, mapval, tupleval, udtval, u, v, mi, lt, ml, sb, mt, md, mb, mf) VALUES (2, 'a', 123, 0xff, true, '1987-03-23', 1.50, 1.5, 0.1, '::1', 5, 6, 'é"\/', '07:35:07.000111222', '2014-01-01 10:11:12.345+0000', 6bddc89a-5644-11e4-97fc-56847afe9799, 7, 6bddc89a-5644-11e4-97fc-56847afe9799, 'v', 12345678901234567890, 1y2mo3d4h5m6s7ms8us9ns, [3, 1], {6bddc89a-5644-11e4-97fc-56847afe9799}, {'b': 1, 'a': 2}, (1, 'b', null), {x: 1, "Y": 'y', z: {2, 1}}, {x: 1}, [1, 2.5], {2: 'b', 1: 'a'}, [(1, 'a')], {'a': [1]}, {0xff, 0x00}, {'2014-01-01': true}, {1.5: 1}, {true: 1}, {[1, 2]: 3});
| done
INSERT INTO a (k, doubleval, floatval, timestampval, dateval, decimalval) VALUES (3, NaN, Infinity, -1, '-0001-01-01', 1E+5);
| done
INSERT INTO a (k, doubleval, floatval, timestampval, decimalval, bigintval) VALUES (4, 1E+100, 1E-10, '9999-12-31', 0.0000001, -9223372036854775808);
| done
SELECT JSON * FROM a WHERE k = 2;
| [json] text
| : '{"k": 2, "asciival": "a", "bigintval": 123, "blobval": "0xff", "booleanval": true, "dateval": "1987-03-23", "decimalval": 1.50, "doubleval": 1.5, "durationval": "1y2mo3d4h5m6s7ms8us9ns", "floatval": 0.1, "frozenlistval": null, "frozenmapval": null, "frozensetval": null, "inetval": "0:0:0:0:0:0:0:1", "intval": 5, "listval": [3, 1], "lt": [[1, "a"]], "mapval": {"a": 2, "b": 1}, "mb": {"true": 1}, "md": {"1.5": 1}, "mf": {"[1, 2]": 3}, "mi": {"1": "a", "2": "b"}, "ml": {"a": [1]}, "mt": {"2014-01-01 00:00:00.000Z": true}, "sb": ["0x00", "0xff"], "setval": ["6bddc89a-5644-11e4-97fc-56847afe9799"], "smallintval": 6, "st": null, "textval": "é\"\\/", "timestampval": "2014-01-01 10:11:12.345Z", "timeuuidval": "6bddc89a-5644-11e4-97fc-56847afe9799", "timeval": "07:35:07.000111222", "tinyintval": 7, "tupleval": [1, "b", null], "u": {"x": 1, "\"Y\"": null, "z": null}, "udtval": {"x": 1, "\"Y\"": "y", "z": [1, 2]}, "uuidval": "6bddc89a-5644-11e4-97fc-56847afe9799", "v": [1.0, 2.5], "varcharval": "v", "varintval": 12345678901234567890}'
SELECT JSON * FROM a WHERE k = 3;
| [json] text
| : '{"k": 3, "asciival": null, "bigintval": null, "blobval": null, "booleanval": null, "dateval": "-0001-01-01", "decimalval": 1E+5, "doubleval": null, "durationval": null, "floatval": null, "frozenlistval": null, "frozenmapval": null, "frozensetval": null, "inetval": null, "intval": null, "listval": null, "lt": null, "mapval": null, "mb": null, "md": null, "mf": null, "mi": null, "ml": null, "mt": null, "sb": null, "setval": null, "smallintval": null, "st": null, "textval": null, "timestampval": "1969-12-31 23:59:59.999Z", "timeuuidval": null, "timeval": null, "tinyintval": null, "tupleval": null, "u": null, "udtval": null, "uuidval": null, "v": null, "varcharval": null, "varintval": null}'
SELECT JSON * FROM a WHERE k = 4;
| [json] text
| : '{"k": 4, "asciival": null, "bigintval": -9223372036854775808, "blobval": null, "booleanval": null, "dateval": null, "decimalval": 1E-7, "doubleval": 1.0E100, "durationval": null, "floatval": 1.0E-10, "frozenlistval": null, "frozenmapval": null, "frozensetval": null, "inetval": null, "intval": null, "listval": null, "lt": null, "mapval": null, "mb": null, "md": null, "mf": null, "mi": null, "ml": null, "mt": null, "sb": null, "setval": null, "smallintval": null, "st": null, "textval": null, "timestampval": "9999-12-31 00:00:00.000Z", "timeuuidval": null, "timeval": null, "tinyintval": null, "tupleval": null, "u": null, "udtval": null, "uuidval": null, "v": null, "varcharval": null, "varintval": null}'
SELECT JSON * FROM a WHERE k = 5;
| [json] text
SELECT to_json(k), to_json(asciival), to_json(bigintval), to_json(blobval), to_json(booleanval), to_json(dateval), to_json(decimalval), to_json(doubleval), to_json(floatval), to_json(inetval), to_json(intval), to_json(smallintval), to_json(textval), to_json(timeval), to_json(timestampval), to_json(timeuuidval), to_json(tinyintval), to_json(uuidval), to_json(varintval), to_json(durationval), to_json(listval), to_json(frozenlistval), to_json(setval), to_json(frozensetval), to_json(mapval), to_json(frozenmapval), to_json(tupleval), to_json(udtval), to_json(u), to_json(v), to_json(mi), to_json(lt), to_json(ml), to_json(sb), to_json(mt), to_json(md), to_json(mb), to_json(mf), to_json(st) FROM a WHERE k = 2;
| system.tojson(k) text, system.tojson(asciival) text, system.tojson(bigintval) text, system.tojson(blobval) text, system.tojson(booleanval) text, system.tojson(dateval) text, system.tojson(decimalval) text, system.tojson(doubleval) text, system.tojson(floatval) text, system.tojson(inetval) text, system.tojson(intval) text, system.tojson(smallintval) text, system.tojson(textval) text, system.tojson(timeval) text, system.tojson(timestampval) text, system.tojson(timeuuidval) text, system.tojson(tinyintval) text, system.tojson(uuidval) text, system.tojson(varintval) text, system.tojson(durationval) text, system.tojson(listval) text, system.tojson(frozenlistval) text, system.tojson(setval) text, system.tojson(frozensetval) text, system.tojson(mapval) text, system.tojson(frozenmapval) text, system.tojson(tupleval) text, system.tojson(udtval) text, system.tojson(u) text, system.tojson(v) text, system.tojson(mi) text, system.tojson(lt) text, system.tojson(ml) text, system.tojson(sb) text, system.tojson(mt) text, system.tojson(md) text, system.tojson(mb) text, system.tojson(mf) text, system.tojson(st) text
| : '2', '"a"', '123', '"0xff"', 'true', '"1987-03-23"', '1.50', '1.5', '0.1', '"0:0:0:0:0:0:0:1"', '5', '6', '"é\"\\/"', '"07:35:07.000111222"', '"2014-01-01 10:11:12.345Z"', '"6bddc89a-5644-11e4-97fc-56847afe9799"', '7', '"6bddc89a-5644-11e4-97fc-56847afe9799"', '12345678901234567890', '"1y2mo3d4h5m6s7ms8us9ns"', '[3, 1]', 'null', '["6bddc89a-5644-11e4-97fc-56847afe9799"]', 'null', '{"a": 2, "b": 1}', 'null', '[1, "b", null]', '{"x": 1, "\"Y\"": "y", "z": [1, 2]}', '{"x": 1, "\"Y\"": null, "z": null}', '[1.0, 2.5]', '{"1": "a", "2": "b"}', '[[1, "a"]]', '{"a": [1]}', '["0x00", "0xff"]', '{"2014-01-01 00:00:00.000Z": true}', '{"1.5": 1}', '{"true": 1}', '{"[1, 2]": 3}', 'null'
@ system.to_json(k) text, system.to_json(asciival) text, system.to_json(bigintval) text, system.to_json(blobval) text, system.to_json(booleanval) text, system.to_json(dateval) text, system.to_json(decimalval) text, system.to_json(doubleval) text, system.to_json(floatval) text, system.to_json(inetval) text, system.to_json(intval) text, system.to_json(smallintval) text, system.to_json(textval) text, system.to_json(timeval) text, system.to_json(timestampval) text, system.to_json(timeuuidval) text, system.to_json(tinyintval) text, system.to_json(uuidval) text, system.to_json(varintval) text, system.to_json(durationval) text, system.to_json(listval) text, system.to_json(frozenlistval) text, system.to_json(setval) text, system.to_json(frozensetval) text, system.to_json(mapval) text, system.to_json(frozenmapval) text, system.to_json(tupleval) text, system.to_json(udtval) text, system.to_json(u) text, system.to_json(v) text, system.to_json(mi) text, system.to_json(lt) text, system.to_json(ml) text, system.to_json(sb) text, system.to_json(mt) text, system.to_json(md) text, system.to_json(mb) text, system.to_json(mf) text, system.to_json(st) text
@ : '2', '"a"', '123', '"0xff"', 'true', '"1987-03-23"', '1.50', '1.5', '0.1', '"0:0:0:0:0:0:0:1"', '5', '6', '"é\"\\/"', '"07:35:07.000111222"', '"2014-01-01 10:11:12.345Z"', '"6bddc89a-5644-11e4-97fc-56847afe9799"', '7', '"6bddc89a-5644-11e4-97fc-56847afe9799"', '12345678901234567890', '"1y2mo3d4h5m6s7ms8us9ns"', '[3, 1]', 'null', '["6bddc89a-5644-11e4-97fc-56847afe9799"]', 'null', '{"a": 2, "b": 1}', 'null', '[1, "b", null]', '{"x": 1, "\"Y\"": "y", "z": [1, 2]}', '{"x": 1, "\"Y\"": null, "z": null}', '[1.0, 2.5]', '{"1": "a", "2": "b"}', '[[1, "a"]]', '{"a": [1]}', '["0x00", "0xff"]', '{"2014-01-01 00:00:00.000Z": true}', '{"1.5": 1}', '{"true": 1}', '{"[1, 2]": 3}', 'null'
SELECT to_json(k), to_json(asciival), to_json(bigintval), to_json(blobval), to_json(booleanval), to_json(dateval), to_json(decimalval), to_json(doubleval), to_json(floatval), to_json(inetval), to_json(intval), to_json(smallintval), to_json(textval), to_json(timeval), to_json(timestampval), to_json(timeuuidval), to_json(tinyintval), to_json(uuidval), to_json(varintval), to_json(durationval), to_json(listval), to_json(frozenlistval), to_json(setval), to_json(frozensetval), to_json(mapval), to_json(frozenmapval), to_json(tupleval), to_json(udtval), to_json(u), to_json(v), to_json(mi), to_json(lt), to_json(ml), to_json(sb), to_json(mt), to_json(md), to_json(mb), to_json(mf), to_json(st) FROM a WHERE k = 3;
| system.tojson(k) text, system.tojson(asciival) text, system.tojson(bigintval) text, system.tojson(blobval) text, system.tojson(booleanval) text, system.tojson(dateval) text, system.tojson(decimalval) text, system.tojson(doubleval) text, system.tojson(floatval) text, system.tojson(inetval) text, system.tojson(intval) text, system.tojson(smallintval) text, system.tojson(textval) text, system.tojson(timeval) text, system.tojson(timestampval) text, system.tojson(timeuuidval) text, system.tojson(tinyintval) text, system.tojson(uuidval) text, system.tojson(varintval) text, system.tojson(durationval) text, system.tojson(listval) text, system.tojson(frozenlistval) text, system.tojson(setval) text, system.tojson(frozensetval) text, system.tojson(mapval) text, system.tojson(frozenmapval) text, system.tojson(tupleval) text, system.tojson(udtval) text, system.tojson(u) text, system.tojson(v) text, system.tojson(mi) text, system.tojson(lt) text, system.tojson(ml) text, system.tojson(sb) text, system.tojson(mt) text, system.tojson(md) text, system.tojson(mb) text, system.tojson(mf) text, system.tojson(st) text
| : '3', 'null', 'null', 'null', 'null', '"-0001-01-01"', '1E+5', 'null', 'null', 'null', 'null', 'null', 'null', 'null', '"1969-12-31 23:59:59.999Z"', 'null', 'null', 'null', 'null', 'null', 'null', 'null', 'null', 'null', 'null', 'null', 'null', 'null', 'null', 'null', 'null', 'null', 'null', 'null', 'null', 'null', 'null', 'null', 'null'
@ system.to_json(k) text, system.to_json(asciival) text, system.to_json(bigintval) text, system.to_json(blobval) text, system.to_json(booleanval) text, system.to_json(dateval) text, system.to_json(decimalval) text, system.to_json(doubleval) text, system.to_json(floatval) text, system.to_json(inetval) text, system.to_json(intval) text, system.to_json(smallintval) text, system.to_json(textval) text, system.to_json(timeval) text, system.to_json(timestampval) text, system.to_json(timeuuidval) text, system.to_json(tinyintval) text, system.to_json(uuidval) text, system.to_json(varintval) text, system.to_json(durationval) text, system.to_json(listval) text, system.to_json(frozenlistval) text, system.to_json(setval) text, system.to_json(frozensetval) text, system.to_json(mapval) text, system.to_json(frozenmapval) text, system.to_json(tupleval) text, system.to_json(udtval) text, system.to_json(u) text, system.to_json(v) text, system.to_json(mi) text, system.to_json(lt) text, system.to_json(ml) text, system.to_json(sb) text, system.to_json(mt) text, system.to_json(md) text, system.to_json(mb) text, system.to_json(mf) text, system.to_json(st) text
@ : '3', 'null', 'null', 'null', 'null', '"-0001-01-01"', '1E+5', 'null', 'null', 'null', 'null', 'null', 'null', 'null', '"1969-12-31 23:59:59.999Z"', 'null', 'null', 'null', 'null', 'null', 'null', 'null', 'null', 'null', 'null', 'null', 'null', 'null', 'null', 'null', 'null', 'null', 'null', 'null', 'null', 'null', 'null', 'null', 'null'
SELECT to_json(k), to_json(asciival), to_json(bigintval), to_json(blobval), to_json(booleanval), to_json(dateval), to_json(decimalval), to_json(doubleval), to_json(floatval), to_json(inetval), to_json(intval), to_json(smallintval), to_json(textval), to_json(timeval), to_json(timestampval), to_json(timeuuidval), to_json(tinyintval), to_json(uuidval), to_json(varintval), to_json(durationval), to_json(listval), to_json(frozenlistval), to_json(setval), to_json(frozensetval), to_json(mapval), to_json(frozenmapval), to_json(tupleval), to_json(udtval), to_json(u), to_json(v), to_json(mi), to_json(lt), to_json(ml), to_json(sb), to_json(mt), to_json(md), to_json(mb), to_json(mf), to_json(st) FROM a WHERE k = 4;
| system.tojson(k) text, system.tojson(asciival) text, system.tojson(bigintval) text, system.tojson(blobval) text, system.tojson(booleanval) text, system.tojson(dateval) text, system.tojson(decimalval) text, system.tojson(doubleval) text, system.tojson(floatval) text, system.tojson(inetval) text, system.tojson(intval) text, system.tojson(smallintval) text, system.tojson(textval) text, system.tojson(timeval) text, system.tojson(timestampval) text, system.tojson(timeuuidval) text, system.tojson(tinyintval) text, system.tojson(uuidval) text, system.tojson(varintval) text, system.tojson(durationval) text, system.tojson(listval) text, system.tojson(frozenlistval) text, system.tojson(setval) text, system.tojson(frozensetval) text, system.tojson(mapval) text, system.tojson(frozenmapval) text, system.tojson(tupleval) text, system.tojson(udtval) text, system.tojson(u) text, system.tojson(v) text, system.tojson(mi) text, system.tojson(lt) text, system.tojson(ml) text, system.tojson(sb) text, system.tojson(mt) text, system.tojson(md) text, system.tojson(mb) text, system.tojson(mf) text, system.tojson(st) text
| : '4', 'null', '-9223372036854775808', 'null', 'null', 'null', '1E-7', '1.0E100', '1.0E-10', 'null', 'null', 'null', 'null', 'null', '"9999-12-31 00:00:00.000Z"', 'null', 'null', 'null', 'null', 'null', 'null', 'null', 'null', 'null', 'null', 'null', 'null', 'null', 'null', 'null', 'null', 'null', 'null', 'null', 'null', 'null', 'null', 'null', 'null'
@ system.to_json(k) text, system.to_json(asciival) text, system.to_json(bigintval) text, system.to_json(blobval) text, system.to_json(booleanval) text, system.to_json(dateval) text, system.to_json(decimalval) text, system.to_json(doubleval) text, system.to_json(floatval) text, system.to_json(inetval) text, system.to_json(intval) text, system.to_json(smallintval) text, system.to_json(textval) text, system.to_json(timeval) text, system.to_json(timestampval) text, system.to_json(timeuuidval) text, system.to_json(tinyintval) text, system.to_json(uuidval) text, system.to_json(varintval) text, system.to_json(durationval) text, system.to_json(listval) text, system.to_json(frozenlistval) text, system.to_json(setval) text, system.to_json(frozensetval) text, system.to_json(mapval) text, system.to_json(frozenmapval) text, system.to_json(tupleval) text, system.to_json(udtval) text, system.to_json(u) text, system.to_json(v) text, system.to_json(mi) text, system.to_json(lt) text, system.to_json(ml) text, system.to_json(sb) text, system.to_json(mt) text, system.to_json(md) text, system.to_json(mb) text, system.to_json(mf) text, system.to_json(st) text
@ : '4', 'null', '-9223372036854775808', 'null', 'null', 'null', '1E-7', '1.0E100', '1.0E-10', 'null', 'null', 'null', 'null', 'null', '"9999-12-31 00:00:00.000Z"', 'null', 'null', 'null', 'null', 'null', 'null', 'null', 'null', 'null', 'null', 'null', 'null', 'null', 'null', 'null', 'null', 'null', 'null', 'null', 'null', 'null', 'null', 'null', 'null'
SELECT toJson(k + 1) FROM a WHERE k = 2;
| system.tojson(k + 1) text
| : '3'
SELECT toJson([k]) FROM a WHERE k = 2;
| system.tojson([k]) text
| : '[2]'
SELECT toJson((k, 'a')) FROM a WHERE k = 2;
| system.tojson((k, 'a')) text
| : '[2, "a"]'
SELECT toJson(null) FROM a WHERE k = 2;
| ! 2200 Cannot infer type of argument NULL in call to function system.tojson(any): use type casts to disambiguate
SELECT toJson(?) FROM a WHERE k = 2;
| ! 2200 Cannot infer type of argument ? in call to function system.tojson(any): use type casts to disambiguate
SELECT toJson('a') FROM a WHERE k = 2;
| system.tojson('a') text
| : '"a"'
SELECT toJson(5) FROM a WHERE k = 2;
| system.tojson(5) text
| : '5'
SELECT toJson() FROM a WHERE k = 2;
| ! 2200 Invalid number of arguments for function system.tojson(any)
SELECT toJson(k, k) FROM a WHERE k = 2;
| ! 2200 Invalid number of arguments for function system.tojson(any)
SELECT toJson(max(k)) FROM a WHERE k = 2;
| system.tojson(system.max(k)) text
| : '2'
SELECT max(toJson(k)) FROM a WHERE k = 2;
| system.max(system.tojson(k)) text
| : '2'
SELECT toJson(toJson(textval)) FROM a WHERE k = 2;
| system.tojson(system.tojson(textval)) text
| : '"\"é\\\"\\\\/\""'
SELECT toJson(udtval.x) FROM a WHERE k = 2;
| system.tojson(udtval.x) text
| : '1'
SELECT toJson(mapval['a']) FROM a WHERE k = 2;
| system.tojson(mapval['a']) text
| : '2'
SELECT fromJson('5') FROM a WHERE k = 2;
| ! 2200 fromjson() cannot be used in the selection clause of a SELECT statement
SELECT fromJson(textval) FROM a WHERE k = 2;
| ! 2200 fromjson() cannot be used in the selection clause of a SELECT statement
SELECT toJson(textval) AS x FROM a WHERE k = 2;
| x text
| : '"é\"\\/"'
SELECT TOJSON(k) FROM a WHERE k = 2;
| system.tojson(k) text
| : '2'
SELECT to_json(listval) FROM a WHERE k = 2;
| system.tojson(listval) text
| : '[3, 1]'
@ system.to_json(listval) text
@ : '[3, 1]'
SELECT k FROM a WHERE k = fromJson('2');
| k int
| : 2
SELECT k FROM a WHERE k IN (fromJson('2'), from_json('3'));
| k int
| : 2
| : 3
SELECT k FROM a WHERE textval = toJson(5) ALLOW FILTERING;
| k int
SELECT k FROM a WHERE k = fromJson('"x"');
| ! 1400 org.apache.cassandra.serializers.MarshalException: Unable to make int from 'x'
@ ! 1400 Unable to make int from 'x'
SELECT k FROM a WHERE k = fromJson('null');
| ! 2200 Invalid null value in condition for column k
SELECT k FROM a WHERE k = fromJson(null);
| ! 2200 Invalid null value in condition for column k
SELECT k FROM a WHERE k = fromJson(5);
| ! 2200 Function system.fromjson requires an argument of type text, but found argument 5 of type int
SELECT k FROM a WHERE k = fromJson();
| ! 2200 Invalid number of arguments for function system.fromjson(text)
UPDATE a SET intval = fromJson('7'), listval = fromJson('[1, 2]'), mapval = mapval + fromJson('{"z": 9}') WHERE k = 6;
| done
UPDATE a SET listval = listval + fromJson('[3]'), mapval['y'] = fromJson('8'), u.x = fromJson('1') WHERE k = 6;
| done
SELECT intval, listval, mapval, u FROM a WHERE k = 6;
| intval int, listval frozen<list<int>>, mapval frozen<map<ascii, int>>, u frozen<pt>
| : 7, [1, 2, 3], {'y': 8, 'z': 9}, {x: 1, "Y": null, z: null}
DELETE FROM a WHERE k = fromJson('6');
| done
UPDATE a SET intval = 1 WHERE k = 2 IF intval = fromJson('5');
| [applied] boolean
| : true
UPDATE a SET intval = fromJson(toJson(5)) WHERE k = 2;
| done
UPDATE a SET textval = toJson('a') WHERE k = 2;
| done
UPDATE a SET textval = toJson((int) 5) WHERE k = 2;
| done
SELECT intval, textval FROM a WHERE k = 2;
| intval int, textval text
| : 5, '5'
# SELECT JSON.
CREATE TABLE b (p int, c text, s int static, v int, "Case" text, "with ""quote""" int, w list<int>, PRIMARY KEY (p, c));
| CREATED TABLE
INSERT INTO b (p, c, s, v, "Case", "with ""quote""", w) VALUES (1, 'a', 5, 10, 'x', 3, [1, 2]);
| done
INSERT INTO b (p, c, v) VALUES (1, 'b', 20);
| done
INSERT INTO b (p, c) VALUES (2, 'c');
| done
INSERT INTO b (p, s) VALUES (3, 7);
| done
SELECT JSON * FROM b;
| [json] text
| : '{"p": 1, "c": "a", "s": 5, "\"Case\"": "x", "v": 10, "w": [1, 2], "with \"quote\"": 3}'
| : '{"p": 1, "c": "b", "s": 5, "\"Case\"": null, "v": 20, "w": null, "with \"quote\"": null}'
| : '{"p": 2, "c": "c", "s": null, "\"Case\"": null, "v": null, "w": null, "with \"quote\"": null}'
| : '{"p": 3, "c": null, "s": 7, "\"Case\"": null, "v": null, "w": null, "with \"quote\"": null}'
SELECT JSON p, c FROM b;
| [json] text
| : '{"p": 1, "c": "a"}'
| : '{"p": 1, "c": "b"}'
| : '{"p": 2, "c": "c"}'
| : '{"p": 3, "c": null}'
SELECT JSON p AS x, c AS "Y" FROM b;
| [json] text
| : '{"x": 1, "\"Y\"": "a"}'
| : '{"x": 1, "\"Y\"": "b"}'
| : '{"x": 2, "\"Y\"": "c"}'
| : '{"x": 3, "\"Y\"": null}'
SELECT JSON "Case" FROM b;
| [json] text
| : '{"\"Case\"": "x"}'
| : '{"\"Case\"": null}'
| : '{"\"Case\"": null}'
| : '{"\"Case\"": null}'
SELECT JSON "Case" AS lower FROM b WHERE p = 1;
| [json] text
| : '{"lower": "x"}'
| : '{"lower": null}'
SELECT JSON count(*) FROM b;
| [json] text
| : '{"count": 4}'
SELECT JSON count(*) AS n, max(v), sum(v) FROM b;
| [json] text
| : '{"n": 4, "system.max(v)": 20, "system.sum(v)": 30}'
SELECT JSON DISTINCT p FROM b;
| [json] text
| : '{"p": 1}'
| : '{"p": 2}'
| : '{"p": 3}'
SELECT JSON DISTINCT p, s FROM b;
| [json] text
| : '{"p": 1, "s": 5}'
| : '{"p": 2, "s": null}'
| : '{"p": 3, "s": 7}'
SELECT DISTINCT JSON p FROM b;
| ! 2000 line 1:16 no viable alternative at input 'JSON' (SELECT [DISTINCT] JSON...)
SELECT JSON v + 1, toJson(v), writetime(v) > 0 FROM b;
| ! 2000 line 1:43 mismatched input '>' expecting K_FROM (...(v), writetime(v) [>]...)
SELECT JSON v + 1, toJson(v), toJson(w) FROM b;
| [json] text
| : '{"v + 1": 11, "system.tojson(v)": "10", "system.tojson(w)": "[1, 2]"}'
| : '{"v + 1": 21, "system.tojson(v)": "20", "system.tojson(w)": "null"}'
| : '{"v + 1": null, "system.tojson(v)": "null", "system.tojson(w)": "null"}'
| : '{"v + 1": null, "system.tojson(v)": "null", "system.tojson(w)": "null"}'
SELECT JSON cast(v AS text), intAsBlob(v) FROM b WHERE p = 1;
| [json] text
| : '{"cast(v as text)": "10", "system.intasblob(v)": "0x0000000a"}'
| : '{"cast(v as text)": "20", "system.intasblob(v)": "0x00000014"}'
SELECT JSON [p, v], (p, c), w FROM b WHERE p = 1;
| [json] text
| : '{"[p, v]": [1, 10], "(p, c)": [1, "a"], "w": [1, 2]}'
| : '{"[p, v]": [1, 20], "(p, c)": [1, "b"], "w": null}'
SELECT JSON * FROM b WHERE p = 1 ORDER BY c DESC;
| [json] text
| : '{"p": 1, "c": "b", "s": 5, "\"Case\"": null, "v": 20, "w": null, "with \"quote\"": null}'
| : '{"p": 1, "c": "a", "s": 5, "\"Case\"": "x", "v": 10, "w": [1, 2], "with \"quote\"": 3}'
SELECT JSON v FROM b WHERE p IN (1, 2) ORDER BY c DESC;
| [json] text
| : '{"v": null}'
| : '{"v": 20}'
| : '{"v": 10}'
SELECT JSON v FROM b WHERE p = 1 LIMIT 1;
| [json] text
| : '{"v": 10}'
SELECT JSON v FROM b PER PARTITION LIMIT 1;
| [json] text
| : '{"v": 10}'
| : '{"v": null}'
| : '{"v": null}'
SELECT JSON p, count(*) FROM b GROUP BY p;
| [json] text
| : '{"p": 1, "count": 2}'
| : '{"p": 2, "count": 1}'
| : '{"p": 3, "count": 1}'
SELECT JSON v FROM b WHERE v = 10 ALLOW FILTERING;
| [json] text
| : '{"v": 10}'
SELECT JSON json FROM b;
| ! 2200 Undefined column name json in table conform_json.b
SELECT json FROM b;
| ! 2200 Undefined column name json in table conform_json.b
SELECT JSON * FROM b WHERE p = 9;
| [json] text
SELECT JSON count(*) FROM b WHERE p = 9;
| [json] text
| : '{"count": 0}'
SELECT JSON nope FROM b;
| ! 2200 Undefined column name nope in table conform_json.b
SELECT JSON p, p FROM b WHERE p = 3;
| [json] text
| : '{"p": 3, "p": 3}'
SELECT JSON (int) 5 FROM b WHERE p = 3;
| [json] text
| : '{"(int)5": 5}'
SELECT JSON (int) ? FROM b WHERE p = 3;
| ! 2200 Invalid amount of bind variables
SELECT JSON system.max(v) AS m FROM b;
| [json] text
| : '{"m": 20}'
SELECT JSON token(p) FROM b WHERE p = 1 LIMIT 1;
| [json] text
| : '{"system.token(p)": -4069959284402364209}'
SELECT JSON (int) ?, v FROM b WHERE p = ?;
? 5, 1
| [json] text
| : '{"(int)?": 5, "v": 10}'
| : '{"(int)?": 5, "v": 20}'
# INSERT JSON.
INSERT INTO b JSON '{"p": 10, "c": "a"}';
| done
INSERT INTO b JSON '{"p": 10, "c": "b", "v": 1, "\"Case\"": "x", "w": [1, 2], "s": 3}';
| done
INSERT INTO b JSON '{"P": 10, "C": "c", "V": 5}';
| done
INSERT INTO b JSON '{"p": 10, "c": "d", "Case": "x"}';
| ! 2200 JSON values map contains unrecognized column: case
INSERT INTO b JSON '{"p": 10, "c": "d", "nope": 1}';
| ! 2200 JSON values map contains unrecognized column: nope
INSERT INTO b JSON '{"p": 10}';
| ! 2200 Invalid null value in condition for column c
INSERT INTO b JSON '{"c": "a"}';
| ! 2200 Invalid null value in condition for column p
INSERT INTO b JSON '{"p": null, "c": "a"}';
| ! 2200 Invalid null value in condition for column p
INSERT INTO b JSON '{"p": 10, "c": null}';
| ! 2200 Invalid null value in condition for column c
INSERT INTO b JSON '{}';
| ! 2200 Invalid null value in condition for column p
INSERT INTO b JSON 'null';
| ! 2200 Got null for INSERT JSON values
INSERT INTO b JSON '[]';
| ! 2200 Could not decode JSON string as a map: com.fasterxml.jackson.databind.exc.MismatchedInputException: Cannot deserialize value of type `java.util.LinkedHashMap<java.lang.Object,java.lang.Object>` from Array value (token `JsonToken.START_ARRAY`)\n at [Source: REDACTED (`StreamReadFeature.INCLUDE_SOURCE_IN_LOCATION` disabled); line: 1, column: 1]. (String was: [])
@ ! 2200 Could not decode JSON string as a map: it is not an object. (String was: [])
INSERT INTO b JSON '5';
| ! 2200 Could not decode JSON string as a map: com.fasterxml.jackson.databind.exc.MismatchedInputException: Cannot deserialize value of type `java.util.LinkedHashMap<java.lang.Object,java.lang.Object>` from Integer value (token `JsonToken.VALUE_NUMBER_INT`)\n at [Source: REDACTED (`StreamReadFeature.INCLUDE_SOURCE_IN_LOCATION` disabled); line: 1, column: 1]. (String was: 5)
@ ! 2200 Could not decode JSON string as a map: it is not an object. (String was: 5)
INSERT INTO b JSON '"x"';
| ! 2200 Could not decode JSON string as a map: com.fasterxml.jackson.databind.exc.MismatchedInputException: Cannot construct instance of `java.util.LinkedHashMap` (although at least one Creator exists): no String-argument constructor/factory method to deserialize from String value ('x')\n at [Source: REDACTED (`StreamReadFeature.INCLUDE_SOURCE_IN_LOCATION` disabled); line: 1, column: 1]. (String was: "x")
@ ! 2200 Could not decode JSON string as a map: it is not an object. (String was: "x")
INSERT INTO b JSON 'abc';
| ! 2200 Could not decode JSON string as a map: com.fasterxml.jackson.core.JsonParseException: Unrecognized token 'abc': was expecting (JSON String, Number, Array, Object or token 'null', 'true' or 'false')\n at [Source: REDACTED (`StreamReadFeature.INCLUDE_SOURCE_IN_LOCATION` disabled); line: 1, column: 4]. (String was: abc)
@ ! 2200 Could not decode JSON string as a map: not valid JSON: syntax error near character 1. (String was: abc)
INSERT INTO b JSON '';
| ! 2200 Could not decode JSON string as a map: com.fasterxml.jackson.databind.exc.MismatchedInputException: No content to map due to end-of-input\n at [Source: REDACTED (`StreamReadFeature.INCLUDE_SOURCE_IN_LOCATION` disabled); line: 1]. (String was: )
@ ! 2200 Could not decode JSON string as a map: not valid JSON: the text is empty. (String was: )
INSERT INTO b JSON '{"p": 10, "c": "e", "v": null}';
| done
INSERT INTO b JSON '{"p": 10, "c": "f", "v": "x"}';
| ! 2200 Error decoding JSON value for v: Unable to make int from 'x'
INSERT INTO b JSON '{"p": 10, "c": "f", "v": [1]}';
| ! 2200 Error decoding JSON value for v: Expected an int value, but got a ArrayList: [1]
INSERT INTO b JSON '{"p": "10", "c": "g", "v": "7"}';
| done
INSERT INTO b JSON '{"p": 10, "c": "h"} trailing';
| done
@ ! 2200 Could not decode JSON string as a map: not valid JSON: syntax error near character 21. (String was: {"p": 10, "c": "h"} trailing)
INSERT INTO b JSON '{"p": 10, "c": "i", "v": 1, "v": 2}';
| done
INSERT INTO b JSON '{"\"p\"": 10, "\"c\"": "j"}';
| done
INSERT INTO b JSON '{"p": 10, "c": "k", "\"with \\\"quote\\\"\"": 5}';
| ! 2200 JSON values map contains unrecognized column: with \"quote\"
INSERT INTO b JSON '{p: 10}';
| ! 2200 Could not decode JSON string as a map: com.fasterxml.jackson.core.JsonParseException: Unexpected character ('p' (code 112)): was expecting double-quote to start field name\n at [Source: REDACTED (`StreamReadFeature.INCLUDE_SOURCE_IN_LOCATION` disabled); line: 1, column: 2]. (String was: {p: 10})
@ ! 2200 Could not decode JSON string as a map: not valid JSON: syntax error near character 2. (String was: {p: 10})
INSERT INTO b JSON '{''p'': 10}';
| ! 2200 Could not decode JSON string as a map: com.fasterxml.jackson.core.JsonParseException: Unexpected character (''' (code 39)): was expecting double-quote to start field name\n at [Source: REDACTED (`StreamReadFeature.INCLUDE_SOURCE_IN_LOCATION` disabled); line: 1, column: 2]. (String was: {'p': 10})
@ ! 2200 Could not decode JSON string as a map: not valid JSON: syntax error near character 2. (String was: {'p': 10})
INSERT INTO b JSON '{"p": 10, "c": "l", "w": "[5]"}';
| done
INSERT INTO b JSON '{"p": 10, "c": ""}';
| done
INSERT INTO b JSON '{"p": 10,, "c": "m"}';
| ! 2200 Could not decode JSON string as a map: com.fasterxml.jackson.core.JsonParseException: Unexpected character (',' (code 44)): was expecting double-quote to start field name\n at [Source: REDACTED (`StreamReadFeature.INCLUDE_SOURCE_IN_LOCATION` disabled); line: 1, column: 10]. (String was: {"p": 10,, "c": "m"})
@ ! 2200 Could not decode JSON string as a map: not valid JSON: syntax error near character 10. (String was: {"p": 10,, "c": "m"})
INSERT INTO b JSON '{"p": 10, "c": "m",}';
| ! 2200 Could not decode JSON string as a map: com.fasterxml.jackson.core.JsonParseException: Unexpected character ('}' (code 125)): was expecting double-quote to start field name\n at [Source: REDACTED (`StreamReadFeature.INCLUDE_SOURCE_IN_LOCATION` disabled); line: 1, column: 20]. (String was: {"p": 10, "c": "m",})
@ ! 2200 Could not decode JSON string as a map: not valid JSON: syntax error near character 20. (String was: {"p": 10, "c": "m",})
INSERT INTO b JSON ' { "p" : 10 , "c" : "n" } ';
| done
SELECT JSON * FROM b WHERE p = 10;
| [json] text
| : '{"p": 10, "c": "", "s": null, "\"Case\"": null, "v": null, "w": null, "with \"quote\"": null}'
| : '{"p": 10, "c": "a", "s": null, "\"Case\"": null, "v": null, "w": null, "with \"quote\"": null}'
| : '{"p": 10, "c": "b", "s": null, "\"Case\"": "x", "v": 1, "w": [1, 2], "with \"quote\"": null}'
| : '{"p": 10, "c": "c", "s": null, "\"Case\"": null, "v": 5, "w": null, "with \"quote\"": null}'
| : '{"p": 10, "c": "e", "s": null, "\"Case\"": null, "v": null, "w": null, "with \"quote\"": null}'
| : '{"p": 10, "c": "g", "s": null, "\"Case\"": null, "v": 7, "w": null, "with \"quote\"": null}'
| : '{"p": 10, "c": "h", "s": null, "\"Case\"": null, "v": null, "w": null, "with \"quote\"": null}'
| : '{"p": 10, "c": "i", "s": null, "\"Case\"": null, "v": 2, "w": null, "with \"quote\"": null}'
| : '{"p": 10, "c": "j", "s": null, "\"Case\"": null, "v": null, "w": null, "with \"quote\"": null}'
| : '{"p": 10, "c": "l", "s": null, "\"Case\"": null, "v": null, "w": [5], "with \"quote\"": null}'
| : '{"p": 10, "c": "n", "s": null, "\"Case\"": null, "v": null, "w": null, "with \"quote\"": null}'
@ [json] text
@ : '{"p": 10, "c": "", "s": null, "\"Case\"": null, "v": null, "w": null, "with \"quote\"": null}'
@ : '{"p": 10, "c": "a", "s": null, "\"Case\"": null, "v": null, "w": null, "with \"quote\"": null}'
@ : '{"p": 10, "c": "b", "s": null, "\"Case\"": "x", "v": 1, "w": [1, 2], "with \"quote\"": null}'
@ : '{"p": 10, "c": "c", "s": null, "\"Case\"": null, "v": 5, "w": null, "with \"quote\"": null}'
@ : '{"p": 10, "c": "e", "s": null, "\"Case\"": null, "v": null, "w": null, "with \"quote\"": null}'
@ : '{"p": 10, "c": "g", "s": null, "\"Case\"": null, "v": 7, "w": null, "with \"quote\"": null}'
@ : '{"p": 10, "c": "i", "s": null, "\"Case\"": null, "v": 2, "w": null, "with \"quote\"": null}'
@ : '{"p": 10, "c": "j", "s": null, "\"Case\"": null, "v": null, "w": null, "with \"quote\"": null}'
@ : '{"p": 10, "c": "l", "s": null, "\"Case\"": null, "v": null, "w": [5], "with \"quote\"": null}'
@ : '{"p": 10, "c": "n", "s": null, "\"Case\"": null, "v": null, "w": null, "with \"quote\"": null}'
INSERT INTO b JSON '{"p": 11, "c": "a", "v": 1, "w": [1], "s": 5}';
| done
INSERT INTO b JSON '{"p": 11, "c": "a", "\"Case\"": "x"}' DEFAULT UNSET;
| done
SELECT * FROM b WHERE p = 11;
| p int, c text, s int, Case text, v int, w frozen<list<int>>, with "quote" int
| : 11, 'a', 5, 'x', 1, [1], null
INSERT INTO b JSON '{"p": 11, "c": "a", "v": null}' DEFAULT UNSET;
| done
SELECT * FROM b WHERE p = 11;
| p int, c text, s int, Case text, v int, w frozen<list<int>>, with "quote" int
| : 11, 'a', 5, 'x', null, [1], null
INSERT INTO b JSON '{"p": 11, "c": "a", "v": 9}' DEFAULT NULL;
| done
SELECT * FROM b WHERE p = 11;
| p int, c text, s int, Case text, v int, w frozen<list<int>>, with "quote" int
| : 11, 'a', null, null, 9, null, null
INSERT INTO b JSON '{"p": 11}' DEFAULT UNSET;
| ! 2200 Invalid unset value for column c
INSERT INTO b JSON '{"p": 11, "s": 6}' DEFAULT UNSET;
| ! 2200 Invalid unset value for column c
INSERT INTO b JSON '{"c": "a"}' DEFAULT UNSET;
| ! 2200 Invalid unset value for column p
INSERT INTO b JSON ?;
? '{"p": 12, "c": "a", "v": 1}'
| done
? '{"p": 12, "c": "b", "w": [4, 5], "s": 8}'
| done
? null
| ! 2200 Got null for INSERT JSON values
? unset
| ! 2200 Could not decode JSON string as a map: com.fasterxml.jackson.databind.exc.MismatchedInputException: No content to map due to end-of-input\n at [Source: REDACTED (`StreamReadFeature.INCLUDE_SOURCE_IN_LOCATION` disabled); line: 1]. (String was: )
@ ! 2200 Got null for INSERT JSON values
? 'x'
| ! 2200 Could not decode JSON string as a map: com.fasterxml.jackson.core.JsonParseException: Unrecognized token 'x': was expecting (JSON String, Number, Array, Object or token 'null', 'true' or 'false')\n at [Source: REDACTED (`StreamReadFeature.INCLUDE_SOURCE_IN_LOCATION` disabled); line: 1, column: 2]. (String was: x)
@ ! 2200 Could not decode JSON string as a map: not valid JSON: syntax error near character 1. (String was: x)
? '{"p": 12}'
| ! 2200 Invalid null value in condition for column c
? '{"p": 12, "c": "b", "nope": 8}'
| ! 2200 JSON values map contains unrecognized column: nope
? 'null'
| ! 2200 Got null for INSERT JSON values
INSERT INTO b JSON ? DEFAULT UNSET;
? '{"p": 12, "c": "a", "\"Case\"": "y"}'
| done
? '{"p": 12, "c": "b"}'
| done
? '{"p": 12}'
| ! 2200 Invalid unset value for column c
INSERT INTO b JSON :row DEFAULT NULL USING TTL ? AND TIMESTAMP ?;
? '{"p": 12, "c": "c", "v": 3}', 1000, 5
| done
SELECT * FROM b WHERE p = 12;
| p int, c text, s int, Case text, v int, w frozen<list<int>>, with "quote" int
| : 12, 'a', 8, 'y', 1, null, null
| : 12, 'b', 8, null, null, [4, 5], null
| : 12, 'c', 8, null, 3, null, null
SELECT writetime(v), ttl(v) FROM b WHERE p = 12 AND c = 'c';
| writetime(v) bigint, ttl(v) int
| : 5, 1000
INSERT INTO b JSON '{"p": 13, "c": "a", "v": 1}' IF NOT EXISTS;
| [applied] boolean
| : true
INSERT INTO b JSON '{"p": 13, "c": "a", "v": 2}' IF NOT EXISTS;
| [applied] boolean, p int, c text, s int, Case text, v int, w frozen<list<int>>, with "quote" int
| : false, 13, 'a', null, null, 1, null, null
INSERT INTO b JSON ? IF NOT EXISTS;
? '{"p": 13, "c": "a", "v": 3}'
| [applied] boolean, p int, c text, s int, Case text, v int, w frozen<list<int>>, with "quote" int
| : false, 13, 'a', null, null, 1, null, null
? '{"p": 13, "c": "b", "v": 3}'
| [applied] boolean
| : true
INSERT INTO b JSON ? DEFAULT UNSET IF NOT EXISTS;
? '{"p": 13, "c": "c", "v": 3}'
| [applied] boolean
| : true
SELECT * FROM b WHERE p = 13;
| p int, c text, s int, Case text, v int, w frozen<list<int>>, with "quote" int
| : 13, 'a', null, null, 1, null, null
| : 13, 'b', null, null, 3, null, null
| : 13, 'c', null, null, 3, null, null
BEGIN BATCH INSERT INTO b JSON '{"p": 14, "c": "a", "v": 1}'; INSERT INTO b JSON '{"p": 14, "c": "b", "v": 2}' DEFAULT UNSET; APPLY BATCH;
| done
BEGIN BATCH INSERT INTO b JSON ?; INSERT INTO b JSON ?; INSERT INTO b (p, c, v) VALUES (14, 'e', fromJson(?)); APPLY BATCH;
? '{"p": 14, "c": "c", "v": 1}', '{"p": 14, "c": "d", "v": 2}', '5'
| done
SELECT p, c, v FROM b WHERE p = 14;
| p int, c text, v int
| : 14, 'a', 1
| : 14, 'b', 2
| : 14, 'c', 1
| : 14, 'd', 2
| : 14, 'e', 5
CREATE TABLE o (k int PRIMARY KEY);
| CREATED TABLE
INSERT INTO o JSON '{"k": 1}';
| done
INSERT INTO o JSON '{}';
| ! 2200 Invalid null value in condition for column k
INSERT INTO o JSON '{"k": 1, "v": 1}';
| ! 2200 JSON values map contains unrecognized column: v
SELECT JSON * FROM o;
| [json] text
| : '{"k": 1}'
CREATE TABLE r (k frozen<list<int>>, c frozen<map<text, int>>, t timestamp, v int, PRIMARY KEY (k, c, t)) WITH CLUSTERING ORDER BY (c DESC, t DESC);
| CREATED TABLE
INSERT INTO r JSON '{"k": [2, 1], "c": {"b": 1, "a": 2}, "t": "2024-01-01", "v": 1}';
| done
SELECT * FROM r;
| k frozen<list<int>>, c frozen<map<text, int>>, t timestamp, v int
| : [2, 1], {'a': 2, 'b': 1}, '2024-01-01T00:00:00.000Z', 1
SELECT JSON * FROM r;
| [json] text
| : '{"k": [2, 1], "c": {"a": 2, "b": 1}, "t": "2024-01-01 00:00:00.000Z", "v": 1}'
SELECT JSON k, c, t FROM r WHERE k = fromJson('[2, 1]');
| [json] text
| : '{"k": [2, 1], "c": {"a": 2, "b": 1}, "t": "2024-01-01 00:00:00.000Z"}'
SELECT toJson(k), toJson(c), toJson(t) FROM r;
| system.tojson(k) text, system.tojson(c) text, system.tojson(t) text
| : '[2, 1]', '{"a": 2, "b": 1}', '"2024-01-01 00:00:00.000Z"'
# Durations of no length, and the years before the first one.
CREATE TABLE lengths (k int PRIMARY KEY, d duration, l list<duration>);
| CREATED TABLE
INSERT INTO lengths (k, d, l) VALUES (1, 0s, [0s, 1d]);
| done
SELECT toJson(d), d, toJson(l) FROM lengths;
| system.tojson(d) text, d duration, system.tojson(l) text
| : '""', 0s, '["", "1d"]'
SELECT JSON * FROM lengths;
| [json] text
| : '{"k": 1, "d": "", "l": ["", "1d"]}'
INSERT INTO lengths JSON '{"k": 2, "d": ""}';
| done
INSERT INTO lengths (k, d) VALUES (3, -0s);
| done
INSERT INTO lengths (k, d) VALUES (3, '');
| ! 2200 Invalid STRING constant () for "d" of type duration
SELECT * FROM lengths;
| k int, d duration, l frozen<list<duration>>
| : 1, 0s, [0s, 1d]
| : 2, <empty>, null
| : 3, 0s, null
CREATE TABLE eras (k int PRIMARY KEY, c timestamp);
| CREATED TABLE
INSERT INTO eras (k, c) VALUES (1, -62167219200000);
| done
INSERT INTO eras (k, c) VALUES (2, -62167219200001);
| done
INSERT INTO eras (k, c) VALUES (3, -62135596800000);
| done
INSERT INTO eras (k, c) VALUES (4, -377705116800001);
| done
INSERT INTO eras (k, c) VALUES (5, 253402300799999);
| done
INSERT INTO eras (k, c) VALUES (6, 253402300800000);
| done
INSERT INTO eras (k, c) VALUES (7, -185542587187199999);
| done
SELECT JSON * FROM eras;
| [json] text
| : '{"k": 5, "c": "9999-12-31 23:59:59.999Z"}'
| : '{"k": 1, "c": "0001-01-01 00:00:00.000Z"}'
| : '{"k": 2, "c": "0002-12-31 23:59:59.999Z"}'
| : '{"k": 4, "c": "+10001-12-31 23:59:59.999Z"}'
| : '{"k": 7, "c": "+5877642-06-23 00:00:00.001Z"}'
| : '{"k": 6, "c": "+10000-01-01 00:00:00.000Z"}'
| : '{"k": 3, "c": "0001-01-01 00:00:00.000Z"}'
@ [json] text
@ : '{"k": 5, "c": "9999-12-31 23:59:59.999Z"}'
@ : '{"k": 1, "c": "0000-01-01 00:00:00.000Z"}'
@ : '{"k": 2, "c": "-0001-12-31 23:59:59.999Z"}'
@ : '{"k": 4, "c": "-10000-12-31 23:59:59.999Z"}'
@ : '{"k": 7, "c": "-5877641-06-23 00:00:00.001Z"}'
@ : '{"k": 6, "c": "+10000-01-01 00:00:00.000Z"}'
@ : '{"k": 3, "c": "0001-01-01 00:00:00.000Z"}'
SELECT c FROM eras;
| c timestamp
| : '9999-12-31T23:59:59.999Z'
| : '0000-01-01T00:00:00.000Z'
| : '-0001-12-31T23:59:59.999Z'
| : '-10000-12-31T23:59:59.999Z'
| : '-5877641-06-23T00:00:00.001Z'
| : '+10000-01-01T00:00:00.000Z'
| : '0001-01-01T00:00:00.000Z'
SELECT CAST(c AS text), CAST(c AS date) FROM eras;
| cast(c as text) text, cast(c as date) date
| : '9999-12-31T23:59:59.999Z', '9999-12-31'
| : '0001-01-01T00:00:00.000Z', '0000-01-01'
| : '0002-12-31T23:59:59.999Z', '0000-01-01'
| : '+10001-12-31T23:59:59.999Z', '-9999-01-01'
| : '+5877642-06-23T00:00:00.001Z', '-5877641-06-23'
| : '+10000-01-01T00:00:00.000Z', '+10000-01-01'
| : '0001-01-01T00:00:00.000Z', '0001-01-01'
@ cast(c as text) text, cast(c as date) date
@ : '9999-12-31T23:59:59.999Z', '9999-12-31'
@ : '0000-01-01T00:00:00.000Z', '0000-01-01'
@ : '-0001-12-31T23:59:59.999Z', '-0001-12-31'
@ : '-10000-12-31T23:59:59.999Z', '-10000-12-31'
@ : '-5877641-06-23T00:00:00.001Z', '-5877641-06-23'
@ : '+10000-01-01T00:00:00.000Z', '+10000-01-01'
@ : '0001-01-01T00:00:00.000Z', '0001-01-01'
