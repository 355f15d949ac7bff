package org.martlet.common.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StrictJsonTest {
  private static final String GOOD =
      "{'name':'a','disks':[{'port':1,'weight':2,'open':true,'unit':'DAYS'}],'later':null}";

  record Disk(int port, double weight, boolean open, TimeUnit unit) {
    Disk {
      if (port == 0) {
        throw new IllegalArgumentException("no port");
      }
    }
  }

  record Machine(String name, List<Disk> disks) {}

  private static Machine read(String text) {
    return StrictJson.read(Json.MAPPER.readTree(text.replace('\'', '"')), Machine.class);
  }

  @Test
  void aWholeNumberIsANumberAndUnknownFieldsAreSkipped() {
    assertThat(read(GOOD).disks()).containsExactly(new Disk(1, 2, true, TimeUnit.DAYS));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          name   | 'a'     | 7
          name   | 'a'     | 7.5
          name   | 'a'     | true
          name   | 'a'     | null
          name   | 'name'  | 'other'
          disks  | [{      | [null,{
          disks  | [{      | [3,{
          port   | :1      | :'1'
          port   | :1      | :''
          port   | :1      | :1.5
          port   | :1      | :3000000000
          port   | 'port'  | 'other'
          weight | :2      | :'2'
          open   | true    | 1
          open   | true    | 'true'
          unit   | 'DAYS'  | 1
          unit   | 'DAYS'  | 'weeks'
          """)
  void nothingIsConvertedAndTheFieldIsNamed(String field, String good, String bad) {
    assertThatThrownBy(() -> read(GOOD.replace(good, bad)))
        .isInstanceOf(StrictJson.WrongField.class)
        .hasMessage("\"%s\" is missing or has a wrong value", field)
        .hasNoCause();
  }

  @Test
  void whatIsNoObjectLacksTheFirstField() {
    for (String text : List.of("", "null", "[]", "7")) {
      assertThatThrownBy(() -> read(text)).hasMessageStartingWith("\"name\" is missing");
    }
  }

  @Test
  void aRecordRefusesInItsOwnWords() {
    assertThatThrownBy(() -> read(GOOD.replace(":1", ":0"))).hasMessage("no port");
  }
}
